import type { Claim } from '../contract/story';
import { isShipped } from '../kernel/code';
import { type StepIndex, stepIndex } from '../kernel/ids';
import { toArray } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { runUpTo } from '../runs/selectors';
import { receiptOf } from '../story/receipts';
import type { NarratedPoint } from './narration';

/** The last claim after a follower's crash point says why its death did not show, or what it did on its return. */
export function pointEnd(claim: Claim, played: NarratedPoint, past: AnyTrace): Claim {
  const { point, start, request, victim, struckAt } = played;
  if (point.victim === undefined || past.steps.length <= struckAt) return claim;
  if (claim.tone !== 'plain' || claim.namesCause || !isShipped(past.setup)) return claim;
  const { heard, fate } = receiptOf(past, start.entry, request);
  if (past.interventions.length === played.trace.interventions.length) {
    if (point.whyUnnoticed === undefined || heard !== 'ok' || claim.kind !== 'fate') return claim;
    return { ...claim, because: { ...point.whyUnnoticed, values: { name: nameIn(past, victim) } } };
  }
  const restart = restartStep(played, past);
  if (restart === null || start.entry.story.waiting?.(past)) return claim;
  const now = { ...played, world: past.head.world, steps: toArray(past.steps, played.askedAt) };
  const recovery = point.recovery?.({ ...played, world: played.trace.head.world }, now, fate) ?? null;
  if (recovery === null) return claim;
  // If the request has waited for the victim, its fate is the greater news.
  const before = receiptOf(runUpTo(past, stepIndex(restart - 1)), start.entry, request);
  const hasWaited = before.heard !== heard || before.fate?.type !== fate?.type;
  if (claim.kind === 'fate' && hasWaited) return { ...claim, because: recovery.says };
  return { ...claim, ...recovery, contest: null, cause: undefined };
}

/** The step at which the victim restarts. Null if the user has done anything but start processes since the fault. */
export function restartStep({ trace, victim }: NarratedPoint, past: AnyTrace): StepIndex | null {
  const later = toArray(past.interventions, trace.interventions.length);
  if (later.some(({ act }) => act.type !== 'start')) return null;
  return later.find(({ act }) => act.type === 'start' && act.process === victim)?.step ?? null;
}
