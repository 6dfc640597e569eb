import type { Past } from '../../../../engine/contract/story';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { at, last } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import type { MultiPaxos } from '../../model/multi/state';
import type { Claim } from '../story/kinds';
import { factClaim } from '../story/parts';

/** The answer for each step, because the story asks again after every one. */
const newest = new WeakMap<Step<MultiPaxos>, Claim | null>();

/** The newest step since a restart in which a server has learned chosen values from the leader. */
export function catchesUp(past: Past<MultiPaxos>): Claim | null {
  const done = last(past.interventions);
  const end = last(past.steps);
  if (done?.act.type !== 'start' || end === undefined) return null;
  let found: Claim | null | undefined;
  for (let index: number = end.index; index > done.step && found === undefined; index--) {
    const step = at(past.steps, index);
    if (step !== undefined) found = newest.has(step) ? newest.get(step) : learnedIn(past, step);
  }
  newest.set(end, found ?? null);
  return found ?? null;
}

function learnedIn(past: Past<MultiPaxos>, step: Step<MultiPaxos>): Claim | undefined {
  const [arrival, actor] = [arrivalIn(step), actorOf(step)];
  if (arrival?.message.type !== 'Chosen' || actor === null) return undefined;
  if (!step.effects.some(({ type }) => type === 'persist')) return undefined;
  const slot = arrival.message.slot + arrival.message.commands.length - 1;
  const values = { name: nameIn(past, actor), leader: nameIn(past, arrival.from), slot };
  return { ...factClaim('catchesUp', actor, values), step: step.index };
}
