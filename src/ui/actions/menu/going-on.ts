import type { Story } from '../../../engine/contract/story';
import type { Refusal } from '../../../engine/kernel/act';
import type { Protocol, ProtocolTypes } from '../../../engine/kernel/protocol';
import { refusalOfVoters } from '../../../engine/kernel/refusal';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import type { AnyAct } from './menu-items';

interface GoingOn {
  readonly acts: readonly AnyAct[];
  readonly refusal: Refusal | null;
}

/** Restarts all running voters with the list of themselves. Null unless a majority is down. */
export function goingOn(
  world: AnyWorld,
  { story, protocol }: { readonly story: Story<ProtocolTypes>; readonly protocol: Protocol<ProtocolTypes> },
): GoingOn | null {
  const voters = (story.buttons?.survivors?.(world) ?? []).toSorted((a, b) => a - b);
  const starts = voters.map((process): AnyAct => ({ type: 'start', process, voters }));
  const [first] = starts;
  if (first === undefined) return null;
  return {
    acts: [...voters.map((process): AnyAct => ({ type: 'crash', process })), ...starts],
    refusal: world.setup.code === undefined ? refusalOfVoters(protocol, world.setup, first) : 'notWithCode',
  };
}
