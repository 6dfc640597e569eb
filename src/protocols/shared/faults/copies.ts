import type { SharedClaimKind } from '../../../engine/contract/claim-kinds';
import type { Claim, Past, Story, Tally } from '../../../engine/contract/story';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { actorOf, arrivalIn, worldAt } from '../../../engine/kernel/run';
import type { Step } from '../../../engine/kernel/trace';
import { at, last, toArray } from '../../../engine/kernel/vector';
import { nameIn, type World } from '../../../engine/kernel/world';
import { about, claim, general, generalFact, news } from '../story';
import { recentActs } from './recent-acts';

/** Says that the last step has delivered a duplicate, and that the count of its receiver has not moved. */
export function copyClaims<P extends ProtocolTypes>(past: Past<P>, story: Story<P>): readonly Claim[] {
  const step = last(past.steps);
  const [arrival, receiver] = step ? [arrivalIn(step), actorOf(step)] : [];
  if (step === undefined || arrival == null || receiver == null) return [];
  const { world } = past.head;
  const duplicated = recentActs(past, 'duplicate').at(-1);
  if (duplicated === undefined || story.tokens(arrival.message, world).length === 0) return [];
  if (!isCopy(past, step, duplicated)) return [];
  const countIn = (then: World<P>): Tally | undefined =>
    story.tallies(then).find((tally) => tally.by === receiver && !tally.enough && counted(tally).has(arrival.from));
  const [before, now] = [countIn(worldAt(past, step.index - 1)), countIn(world)];
  if (before === undefined || now === undefined || counted(before).size !== counted(now).size) return [];
  const [quorum, second] = now.quorums;
  const [have, need] = [counted(now).size, quorum?.need ?? 0];
  const values = { name: nameIn(world, receiver), from: nameIn(world, arrival.from), what: arrival.message.type };
  return [
    claim<SharedClaimKind>('copy', general('story.copy', values), news, {
      actor: receiver,
      because: generalFact('story.copy.because', {
        ...values,
        have,
        need,
        hasCount: second === undefined && have < need,
      }),
      step: step.index,
      about: about(arrival.from, receiver),
    }),
  ];
}

const counted = ({ quorums }: Tally): ReadonlySet<ProcessId> =>
  new Set(quorums.flatMap(({ have }) => have.flatMap(({ id, coming }) => (coming ? [] : id))));

/** Whether the same message has arrived since step `from`. One step has sent both, or this one answers a copy. */
function isCopy<P extends ProtocolTypes>(past: Past<P>, step: Step<P>, from: number): boolean {
  const cause = step.cause === null ? undefined : at(past.steps, step.cause);
  if (cause === undefined || step.index <= from) return false;
  const arrival = arrivalIn(step);
  // An answer can wait for the disk.
  if (arrival === null) return isCopy(past, cause, from);
  const text = JSON.stringify(arrival.message);
  const twins = toArray(past.steps, from, step.index).filter((each) => {
    const earlier = actorOf(each) === actorOf(step) ? arrivalIn(each) : null;
    return earlier?.from === arrival.from && JSON.stringify(earlier.message) === text;
  });
  return twins.some((twin) => twin.cause === step.cause) || (twins.length > 0 && isCopy(past, cause, from));
}
