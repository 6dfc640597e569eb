import type { Decided } from '../../engine/checker/decided';
import { canBeDecided } from '../../engine/findings/can-be-decided';
import { checkDialogs, goalDialog } from '../../engine/findings/check-dialogs';
import type { Inquiry } from '../../engine/findings/inquiry';
import type { ProtocolTypes, RuleId } from '../../engine/kernel/protocol';
import type { Setup } from '../../engine/kernel/world';
import { currentTrace } from '../../engine/runs/selectors';
import type { PlayerState } from '../player/contract';
import type { KnownDecision, OverviewId, PageStore } from './contract';
import type { Route } from './route';

export { checkDialogs, goalDialog };

/** Opens the checker with a cluster, and with a rule that is off in it. */
export const openCheck = (page: PageStore, own: Setup<ProtocolTypes>, rule: RuleId | null): void =>
  openInquiry(page, { protocol: own.protocol, own, goal: null, rule });

export const openInquiry = (page: PageStore, inquiry: Inquiry): void => page.getState().navigate(routeFor(inquiry));

/** A view of the checker, about the current run. */
export const checkRoute = (id: OverviewId): Route => ({ screen: 'check', id, inquiry: null });

export function routeFor(inquiry: Inquiry): Route {
  const { goal, rule } = inquiry;
  return {
    screen: 'check',
    id: goal === null ? checkDialogs[rule === null ? 'cluster' : 'rule'] : goalDialog(goal),
    inquiry,
  };
}

/** The last answer, if it is about the current run. An outcome stays true while the run only grows. */
export function decisionIn(
  state: Pick<PlayerState, 'branches' | 'branch'>,
  last: KnownDecision | null,
): Decided | null {
  const now = currentTrace(state);
  if (last === null || !canBeDecided(now)) return null;
  const { decided, trace } = last;
  const fits = decided.type === 'decided' ? now.steps.length > decided.known : now.steps.length === trace.steps.length;
  return fits && trace.setup === now.setup && trace.interventions === now.interventions ? decided : null;
}
