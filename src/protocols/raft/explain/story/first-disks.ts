import type { Past } from '../../../../engine/contract/story';
import { erasesDisk } from '../../../../engine/kernel/act';
import { worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { toArray } from '../../../../engine/kernel/vector';
import { processOf, type World } from '../../../../engine/kernel/world';
import { beforeRunWith } from '../../../shared/before-run';
import { agreeAt, entriesAfter, type Log, lastIndex, lastPosition } from '../../model/log';
import { isMajority } from '../../model/members';
import type { Raft } from '../../model/state';
import { type Server, stableOf } from '../cluster';
import { say } from './say';

export const beforeRun = beforeRunWith<Raft>({
  knownEra: ({ term }) => term,
  wonEra: ({ log }) => lastPosition(log).term,
  isQuorum: ({ config }, ids) => isMajority(config.members, (id) => ids.includes(id)),
});

/**
 * Why an entry that is older than the run can be erased. That a leader lacks it proves that it was not committed only if no disk
 * was lost. Null if the entry is from the run.
 */
export function whyOlderEntryGoes(
  { setup, interventions }: Past<Raft>,
  log: Log,
  index: number,
): { readonly because: Sentence; readonly isInDoubt: boolean } | null {
  const { idsWith, isKnown, won } = beforeRun(setup);
  const holders = idsWith((disk) => agreeAt(disk.log, log, index));
  if (holders.length === 0) return null;
  // An empty disk can have replaced one that had the entry.
  const empty = idsWith(({ term }) => term === 0);
  const isErased = toArray(interventions).some(({ act }) => erasesDisk(act));
  const couldHaveMajority =
    (empty.length > 0 || isErased) &&
    isMajority(setup.config.members, (id) => holders.includes(id) || empty.includes(id));
  const isInDoubt = couldHaveMajority || !isKnown(won?.era ?? 0);
  return { because: say(isInDoubt ? 'because.maybeCommitted' : 'because.dropsOlder'), isInDoubt };
}

/** Whether a log lacks an entry with which the run began. Nobody knows whether that was confirmed to a client. */
export const lacksOlderEntry = ({ setup }: Past<Raft>, log: Log): boolean =>
  beforeRun(setup).idsWith(
    ({ log: first }) => lastIndex(first) > log.base.index && !agreeAt(first, log, lastIndex(first)),
  ).length > 0;

/** Who has lost entries that are older than the run, since a step. */
export function repairSince(past: Past<Raft>, step: number): Sentence | null {
  const [before, now] = [worldAt(past, step), past.head.world];
  const losses = now.setup.processes.flatMap(({ id, name, stable: { log: first } }) => {
    const lacksIn = (world: World<Raft>): number => {
      const { log } = stableOf(processOf(world, id) as Server);
      // A snapshot hides which entries the server had.
      if (log.base.index > 0) return Number.NaN;
      return lastIndex(first) - entriesAfter(first, 0).filter((_, i) => agreeAt(first, log, i + 1)).length;
    };
    const count = lacksIn(now) - lacksIn(before);
    return count > 0 ? { name, count } : [];
  });
  const [only, second] = losses;
  return only ? say('result.repair', { ...only, second: second?.name ?? 'none', servers: losses.length }) : null;
}
