import type { Act } from '../../../kernel/act';
import type { ProtocolEntry } from '../../../kernel/entry';
import type { ProtocolTypes } from '../../../kernel/protocol';
import { type Process, positionOf, sidesOf } from '../../../kernel/world';
import type { AnyWorld } from '../../../player/contract';
import { isCutOff } from '../../../player/targets';

/** Something that the reader can do to a process. The menu behind "More" has everything else. */
export interface Verb {
  /** Selects the texts `story.verb.ID` and `story.did.ID`. */
  readonly id: string;
  readonly deed: Act<ProtocolTypes> | string;
}

export function verbsFor(
  { id, status }: Process<ProtocolTypes>,
  world: AnyWorld,
  { story }: ProtocolEntry,
): readonly Verb[] {
  const isUp = status === 'up' || status === 'paused';
  const request = status === 'up' ? story.write(world, id) : null;
  // A process that is cut off with others returns with them. Otherwise the split would become a tangle of cuts.
  const sides = sidesOf(world);
  const isWithOthers =
    new Set(sides).size === 2 && sides.filter((side) => side === sides[positionOf(world, id)]).length > 1;
  return [
    isUp
      ? { id: 'crash', deed: { type: 'crash', process: id } }
      : { id: 'start', deed: { type: 'start', process: id } },
    isCutOff(world, id)
      ? { id: 'heal', deed: { type: 'heal', who: isWithOthers ? [] : [id] } }
      : { id: 'isolate', deed: { type: 'partition', groups: [[id]] } },
    ...(request === null ? [] : [{ id: 'write', deed: request }]),
  ];
}
