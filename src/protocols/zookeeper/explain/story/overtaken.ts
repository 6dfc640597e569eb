import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { worldAt } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { at, toArray } from '../../../../engine/kernel/vector';
import { processOf } from '../../../../engine/kernel/world';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { voteOf } from '../ensemble';
import { adoptedCandidate } from './ballot';
import { overviewOf } from './overview';

/** What had happened in an election before its best candidate took part. */
export interface Overtaken {
  /** Finds the former favourite to which a server had already lost. Null if there is none. */
  favouriteOver(loser: ProcessId): ProcessId | null;
  /** The newest favourite for which a quorum had voted, and those voters. */
  majority(): { readonly favourite: ProcessId; readonly voters: readonly ProcessId[] } | null;
}

/**
 * Looks at the election before this candidate took part: before it began to look, and before each later act, such as a heal.
 * It reads only the steps up to `upTo`.
 */
export function overtakenBy(past: Past<ZooKeeper>, candidate: ProcessId, upTo: number = past.steps.length): Overtaken {
  const startOf = (id: ProcessId): number | undefined =>
    toArray(past.milestones).findLast(
      ({ milestone, process, step }) => milestone === 'electionStarted' && process === id && step <= upTo,
    )?.step;
  const earlier = (): readonly Election[] => {
    const began = startOf(candidate);
    if (began === undefined) return [];
    const acts = toArray(past.interventions).flatMap(({ step }) => (began < step && step <= upTo ? step : []));
    return [began, ...acts]
      .map((step) => electionBefore(past, step))
      .filter(({ favourite }) => favourite !== null && favourite !== candidate);
  };
  return {
    favouriteOver: (loser) => earlier().findLast(({ electors }) => electors.includes(loser))?.favourite ?? null,
    majority() {
      const { favourite = null, majority = null, step = 0 } = earlier().findLast((each) => each.majority) ?? {};
      // If that favourite has begun to look again, this is another election.
      return favourite !== null && majority && Number(startOf(favourite)) < step
        ? { favourite, voters: majority }
        : null;
    },
  };
}

interface Election {
  readonly step: number;
  readonly favourite: ProcessId | null;
  readonly electors: readonly ProcessId[];
  /** Who votes for the favourite. Null unless they are a quorum. */
  readonly majority: readonly ProcessId[] | null;
}

/** Each vote of an election asks for the same few worlds, and replaying one is slow. */
const replayed = new WeakMap<Step<ZooKeeper>, Election>();

function electionBefore(past: Past<ZooKeeper>, index: number): Election {
  const step = at(past.steps, index) as Step<ZooKeeper>;
  const known = replayed.get(step);
  if (known !== undefined) return known;
  const world = worldAt(past, index - 1);
  const { electors, config } = overviewOf(world);
  const favourite = adoptedCandidate(world);
  const voters = electors.filter((id) => voteOf(processOf(world, id))?.leader === favourite);
  const election = { step: index, favourite, electors, majority: isQuorum(config, voters) ? voters : null };
  replayed.set(step, election);
  return election;
}
