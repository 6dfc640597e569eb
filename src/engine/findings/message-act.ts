import type { ProtocolEntry } from '../contract/entry';
import { inFlight } from '../kernel/intervene';
import { worldAt } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import { at } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';

/** Names the message that the act at this step loses, repeats or delays. Null for any other step. */
export function messageAct(trace: AnyTrace, step: number, { portrait }: ProtocolEntry): Sentence | null {
  const occurrence = at(trace.steps, step)?.occurrence;
  const act = occurrence?.type === 'act' ? occurrence.act : null;
  if (act === null || !('message' in act)) return null;
  const packet = inFlight(worldAt(trace, step - 1)).find(({ id }) => id === act.message);
  if (packet?.parcel.type !== 'message') return null;
  const message = portrait.message(packet.parcel.message, trace.setup).name;
  return {
    id: `check.act.${act.type}`,
    values: {
      message,
      from: nameIn(trace, packet.from),
      to: nameIn(trace, packet.to),
      isStream: packet.parcel.connection !== null,
    },
  };
}
