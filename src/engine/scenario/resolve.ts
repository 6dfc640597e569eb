import type { MessageFigure } from '../contract/describe';
import type { ProtocolEntry } from '../contract/entry';
import type { InFlight } from '../kernel/agenda';
import { isByHand } from '../kernel/by-hand';
import type { ProcessId } from '../kernel/ids';
import { inFlight } from '../kernel/intervene';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import type { MessagePattern, Who } from './command';

/** The process that has this name or role now, or null. */
export function resolveWho<P extends ProtocolTypes>(
  trace: Trace<P>,
  entry: ProtocolEntry<P>,
  who: Who,
): ProcessId | null {
  return who.type === 'process' ? who.id : (entry.dialect.roles[who.role]?.(trace.head.world) ?? null);
}

/** The messages that a pattern selects, ordered by arrival, or by age in a run by hand. Null if it names a role that no process has. */
export function matching<P extends ProtocolTypes>(
  trace: Trace<P>,
  entry: ProtocolEntry<P>,
  pattern: MessagePattern,
): readonly InFlight<P>[] | null {
  const from = pattern.from && resolveWho(trace, entry, pattern.from);
  const to = pattern.to && resolveWho(trace, entry, pattern.to);
  if ((pattern.from !== null && from === null) || (pattern.to !== null && to === null)) return null;
  const packets = inFlight(trace.head.world);
  if (isByHand(trace.head.world)) packets.sort((a, b) => a.id - b.id);
  return packets.filter((item) => {
    if (pattern.id !== null) return item.id === pattern.id;
    const isOnWay = (from === null || item.from === from) && (to === null || item.to === to);
    return (
      isOnWay &&
      item.parcel.type === 'message' &&
      isNamed(entry.portrait.message(item.parcel.message, trace.setup), item.parcel.message, pattern)
    );
  });
}

/** Whether the name and the label of a message match. Null matches everything, and case does not matter. */
export function isNamed(
  { name, label, fields }: MessageFigure,
  { type }: { readonly type: string },
  wanted: { readonly name: string | null; readonly label: string | null },
): boolean {
  const isSame = (known: string, text: string): boolean => known.toLowerCase() === text.toLowerCase();
  if (wanted.name !== null && !isSame(name, wanted.name) && !isSame(type, wanted.name)) return false;
  const { label: text } = wanted;
  return text === null || [label, ...Object.values(fields).map(String)].some((known) => isSame(known, text));
}
