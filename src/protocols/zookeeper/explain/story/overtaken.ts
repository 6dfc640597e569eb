import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { worldAt } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { at, toArray } from '../../../../engine/kernel/vector';
import type { ZooKeeper } from '../../model/state';
import { adoptedCandidate } from './ballot';
import { overviewOf } from './overview';

/** Finds the former favourite to which a server had already lost. Null if there is none. */
export type Overtaken = (loser: ProcessId) => ProcessId | null;

/**
 * Looks at the election before this candidate took part: before it began to look, and before each later act, such as a heal.
 * It reads only the steps up to `upTo`.
 */
export function overtakenBy(past: Past<ZooKeeper>, candidate: ProcessId, upTo: number = past.steps.length): Overtaken {
  return (loser) => {
    const began = toArray(past.milestones).findLast(
      ({ milestone, process, step }) => milestone === 'electionStarted' && process === candidate && step <= upTo,
    );
    if (began === undefined) return null;
    const acts = toArray(past.interventions).filter(({ step }) => began.step < step && step <= upTo);
    const earlier = [began, ...acts]
      .map(({ step }) => electionBefore(past, step))
      .findLast(({ favourite, electors }) => favourite !== null && favourite !== candidate && electors.includes(loser));
    return earlier?.favourite ?? null;
  };
}

interface Election {
  readonly favourite: ProcessId | null;
  readonly electors: readonly ProcessId[];
}

/** Each vote of an election asks for the same few worlds, and replaying one is slow. */
const replayed = new WeakMap<Step<ZooKeeper>, Election>();

function electionBefore(past: Past<ZooKeeper>, index: number): Election {
  const step = at(past.steps, index) as Step<ZooKeeper>;
  const known = replayed.get(step);
  if (known !== undefined) return known;
  const world = worldAt(past, index - 1);
  const election = { favourite: adoptedCandidate(world), electors: overviewOf(world).electors };
  replayed.set(step, election);
  return election;
}
