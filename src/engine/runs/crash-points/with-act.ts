import type { ProtocolEntry } from '../../contract/entry';
import type { Act } from '../../kernel/act';
import type { Instant } from '../../kernel/ids';
import type { ProtocolTypes } from '../../kernel/protocol';
import { intervene } from '../../kernel/run';
import type { AnyTrace } from '../any-trace';
import { runLine } from '../command-line';

/** The same run if the act is refused. */
export function withAct(trace: AnyTrace, act: Act<ProtocolTypes>): AnyTrace {
  const result = intervene(trace, act);
  return result.ok ? result.trace : trace;
}

/** The run with the request of the button Write. Null if that is not possible. */
export function withRequest(
  trace: AnyTrace,
  entry: ProtocolEntry,
  at: Instant = trace.head.world.now,
): AnyTrace | null {
  const usual = entry.story.buttons?.request(trace.head.world);
  const result = usual?.type === 'possible' ? runLine(usual.command, entry, trace, at) : null;
  return result?.type === 'done' ? result.trace : null;
}
