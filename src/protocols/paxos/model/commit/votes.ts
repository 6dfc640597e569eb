import type { ProcessId } from '../../../../engine/kernel/ids';
import type { RuleId } from '../../../../engine/kernel/protocol';
import { isEnough } from '../is-enough';
import { holds } from './rules';
import type { CommitConfig, Decision, Reports, Value, Vote } from './state';

/** A vote as the papers write it, such as `0: prepared`. */
export const textOf = (vote: Vote | null): string => (vote === null ? '-' : `${vote.ballot}: ${vote.value}`);

/** The acceptors that have this vote for an instance. */
const votersOf = (reports: Reports, instance: number, vote: Vote | null): readonly ProcessId[] =>
  reports.flatMap(({ from, votes }) => (vote !== null && textOf(votes[instance] ?? null) === textOf(vote) ? from : []));

/** The vote that an instance has chosen: a quorum has accepted the value in the same ballot. */
export const chosenVote = (config: CommitConfig, reports: Reports, instance: number): Vote | null =>
  reports
    .flatMap(({ votes }) => votes[instance] ?? [])
    .find((vote) => isEnough(config, 'accept', [...new Set(votersOf(reports, instance, vote))])) ?? null;

/** What each instance has chosen. */
export const chosenFrom = (config: CommitConfig, reports: Reports): readonly (Value | null)[] =>
  config.participants.map((_, i) => chosenVote(config, reports, i)?.value ?? null);

/** One aborted instance is enough to abort. A commit needs all of them. */
export function decisionFrom(chosen: readonly (Value | null)[], rulesOff: readonly RuleId[] = []): Decision | null {
  const prepared = chosen.filter((value) => value === 'prepared').length;
  const need = holds(rulesOff, 'needs-all-prepared') ? chosen.length : Math.floor(chosen.length / 2) + 1;
  if (prepared >= need) return 'commit';
  return chosen.includes('aborted') ? 'abort' : null;
}
