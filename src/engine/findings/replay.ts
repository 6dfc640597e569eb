import { recipeOf } from '../checker/check';
import type { ProtocolEntry } from '../contract/entry';
import type { ProtocolTypes } from '../kernel/protocol';
import { repeat } from '../kernel/run';
import type { Recipe } from '../kernel/trace';
import { toArray } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import { type Scene, tell } from '../story/telling';

/** A run with its steps and its story. Making one takes long, so everything that explains a finding shares it. */
export interface Replay {
  readonly entry: ProtocolEntry;
  readonly run: Recipe<ProtocolTypes>;
  readonly trace: AnyTrace;
  readonly scenes: readonly Scene[];
}

export const replayOf = (entry: ProtocolEntry, run: Recipe<ProtocolTypes>): Replay => ({
  ...toldTrace(entry, repeat(entry.protocol, run)),
  run,
});

/** The same for a run that has its steps already. */
export const toldTrace = (entry: ProtocolEntry, trace: AnyTrace): Replay => ({
  entry,
  run: recipeOf(trace),
  trace,
  scenes: toArray(tell(trace, entry.story).scenes),
});
