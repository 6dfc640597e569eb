import type { Act } from '../../../engine/kernel/act';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { toArray } from '../../../engine/kernel/vector';
import { sidesOf } from '../../../engine/kernel/world';
import type { AnyTrace, AnyWorld } from '../../../engine/runs/any-trace';

type Side = readonly ProcessId[];

/**
 * What "Reconnect" does: the side of a process joins the largest other side, and any further sides stay apart. Of sides with the
 * same size, it joins the one that the acts of `run` have not cut off, or the earliest.
 */
export function reconnectActs(
  world: AnyWorld,
  process: ProcessId,
  run?: Pick<AnyTrace, 'interventions'>,
): readonly Act<ProtocolTypes>[] {
  const numbers = sidesOf(world);
  const sides = [...new Set(numbers)].map((side) =>
    world.processes.flatMap(({ id }, i) => (numbers[i] === side ? id : [])),
  );
  const own = sides.find((side) => side.includes(process)) ?? [];
  // A process that is cut off with others returns with them. Otherwise the split would become a tangle of cuts.
  if (sides.length <= 2) return [{ type: 'heal', who: sides.length === 2 && own.length > 1 ? [] : [process] }];
  const earlier = run ? toArray(run.interventions).filter(({ at }) => at <= world.now) : [];
  const cutOffBy = (side: Side): number =>
    earlier.findLastIndex(({ act }) => act.type === 'partition' && act.groups.flat().some((id) => side.includes(id)));
  const [rest = own] = [...sides.filter((side) => side !== own), own].sort(
    (a, b) => b.length - a.length || cutOffBy(a) - cutOffBy(b),
  );
  // All others were cut off from this side, so it has no other way back.
  if (rest === own) return [{ type: 'heal', who: [] }];
  return own.flatMap((id) => rest.map((other) => ({ type: 'heal', who: [id, other] })));
}
