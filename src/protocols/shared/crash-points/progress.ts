import type { Progress } from '../../../engine/contract/crash-point';
import type { InFlight } from '../../../engine/kernel/agenda';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../../engine/kernel/protocol';
import { actorOf, arrivalIn } from '../../../engine/kernel/run';
import type { Step } from '../../../engine/kernel/trace';
import { at } from '../../../engine/kernel/vector';

// What the rows of a table of crash points can ask. Each list names a process once, so a retry does not count.

type Ids = readonly ProcessId[];

/** To whom a message of this type was sent. */
export function sentTo<P extends ProtocolTypes>(
  { steps }: Pick<Progress<P>, 'steps'>,
  type: P['message']['type'],
): Ids {
  const effects = steps.flatMap((step) => step.effects);
  return [...new Set(effects.flatMap((each) => (each.type === 'send' && each.message.type === type ? each.to : [])))];
}

/** Who has sent a message of this type. */
export const sentBy = <P extends ProtocolTypes>(
  { steps }: Pick<Progress<P>, 'steps'>,
  type: P['message']['type'],
): Ids =>
  actorsOf(steps.filter(({ effects }) => effects.some((each) => each.type === 'send' && each.message.type === type)));

/** Who has received a message of this type. */
export const received = <P extends ProtocolTypes>(
  { steps }: Pick<Progress<P>, 'steps'>,
  type: P['message']['type'],
): Ids => actorsOf(steps.filter((step) => arrivalIn(step)?.message.type === type));

/** Who has reached a milestone with these facts. */
export function reached<P extends ProtocolTypes>(
  { steps }: Pick<Progress<P>, 'steps'>,
  milestone: P['milestone'],
  facts: Facts = {},
): Ids {
  const fits = (found: Facts): boolean => Object.entries(facts).every(([name, value]) => found[name] === value);
  return actorsOf(
    steps.filter(({ effects }) =>
      effects.some((each) => each.type === 'reach' && each.milestone === milestone && fits(each.facts)),
    ),
  );
}

/** Whether the client has its OK. */
export function isConfirmed<P extends ProtocolTypes & { result: { error: unknown } }>({
  world,
  request,
}: Progress<P>): boolean {
  const outcome = at(world.requests, request)?.outcome;
  return outcome?.type === 'answered' && outcome.result.error === null;
}

export const carries = <P extends ProtocolTypes>({ parcel }: InFlight<P>, type: P['message']['type']): boolean =>
  parcel.type === 'message' && parcel.message.type === type;

const actorsOf = <P extends ProtocolTypes>(steps: readonly Step<P>[]): Ids => [
  ...new Set(steps.flatMap((step) => actorOf(step) ?? [])),
];
