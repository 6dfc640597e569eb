import type { Past } from '../../../../engine/contract/story';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { slice } from '../../../../engine/kernel/vector';
import type { Milestone } from './parts';

/** What ended the last attempt of a proposer. */
export function whyAgain<P extends ProtocolTypes>(
  past: Past<P>,
  { process, step }: Milestone,
): 'refused' | 'restarted' | 'silent' {
  const before = [...slice(past.milestones)].findLast(
    (each) => each.milestone === 'prepared' && each.process === process && each.step < step,
  );
  const since = before?.step ?? -1;
  const hasRestarted = [...slice(past.interventions)].some(
    ({ act, step: when }) => act.type === 'start' && act.process === process && when > since && when < step,
  );
  if (hasRestarted) return 'restarted';
  const isRefused = [...slice(past.steps, since, step + 1)].some(({ effects }) =>
    effects.some(
      (effect) =>
        effect.type === 'because' && effect.rule === 'tries-again' && effect.facts.ballot === before?.facts.ballot,
    ),
  );
  return isRefused ? 'refused' : 'silent';
}
