import { createStore } from 'zustand/vanilla';
import type { Decided } from '../checker/decided';
import type { Bounds } from '../kernel/model';
import type { ProtocolTypes, RuleId } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import type { AnyTrace, OverviewId, PlayerState, ScenarioSource } from './contract';
import { foundId } from './found-id';
import type { PlayerStore } from './player';
import { currentTrace } from './selectors';

export const checkDialogs = {
  questions: 'overview-check-questions',
  cluster: 'overview-check',
  rule: 'overview-check-rule',
  rules: 'overview-check-rules',
  decided: 'overview-check-decided',
} as const satisfies Record<string, OverviewId>;

/** All runs of the checker have one id, so their files are named after the protocol and the missing rule. */
export function fileNameOf(state: PlayerState): string {
  const { protocol, rulesOff } = currentTrace(state).setup;
  return state.scenario.id === foundId ? [protocol, ...rulesOff.slice(0, 1)].join('-without-') : state.scenario.id;
}

export const goalDialog = (goal: string): OverviewId => `overview-check-goal-${goal}`;

/** What the user asks the checker. The optional fields are the user's changes to the usual plan. */
export interface Inquiry {
  readonly protocol: string;
  /** The user's cluster. Null if it has another protocol. */
  readonly own: Setup<ProtocolTypes> | null;
  readonly goal: string | null;
  /** The rule of “What does this break?”. */
  readonly rule: RuleId | null;
  readonly isOwn?: boolean;
  /** The same question and bounds, but with all rules on. */
  readonly hasAllRules?: boolean;
  /** A position in the variants of the model. */
  readonly variant?: number | undefined;
  readonly sizes?: Readonly<Record<string, number>>;
  readonly bounds?: Partial<Bounds>;
  readonly isSettled?: boolean;
}

interface Remembered {
  readonly inquiry: Inquiry;
  readonly dialog: OverviewId;
  /** The run in which the user asked, and those that the answer has opened. From them, the dialog opens with this inquiry again. */
  readonly scenarios: readonly ScenarioSource[];
}

export const lastInquiry = createStore<Remembered | null>()(() => null);

/** Opens the checker with a cluster, and with a rule that is off in it. */
export const openCheck = (player: PlayerStore, own: Setup<ProtocolTypes>, rule: RuleId | null): void =>
  openInquiry(player, { protocol: own.protocol, own, goal: null, rule });

export function openInquiry(player: PlayerStore, inquiry: Inquiry): void {
  const { scenario, openDialog } = player.getState();
  const { goal, rule } = inquiry;
  const dialog = goal === null ? checkDialogs[rule === null ? 'cluster' : 'rule'] : goalDialog(goal);
  lastInquiry.setState({ inquiry, dialog, scenarios: [scenario] });
  openDialog(dialog);
}

interface Decision {
  readonly player: PlayerStore;
  readonly trace: AnyTrace;
  readonly decided: Decided;
}

/** The last answer to “When was it decided?”, and its run. */
export const lastDecision = createStore<Decision | null>()(() => null);

/** If a rule is off or a property is broken, a second outcome can follow the first. Then nothing is ever decided. */
export const canBeDecided = ({ setup, violations }: AnyTrace): boolean =>
  setup.rulesOff.length === 0 && violations.length === 0;

/** The last answer, if it is about the current run. An outcome stays true while the run only grows. */
export function decisionIn(
  state: Pick<PlayerState, 'branches' | 'branch'>,
  last: Omit<Decision, 'player'> | null,
): Decided | null {
  const now = currentTrace(state);
  if (last === null || !canBeDecided(now)) return null;
  const { decided, trace } = last;
  const fits = decided.type === 'decided' ? now.steps.length > decided.known : now.steps.length === trace.steps.length;
  return fits && trace.setup === now.setup && trace.interventions === now.interventions ? decided : null;
}

/** Small times need their decimals. */
export const inMs = (microseconds: number): number => Number((microseconds / 1000).toFixed(microseconds < 100 ? 3 : 1));
