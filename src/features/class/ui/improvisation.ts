import * as v from 'valibot';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { runLimits } from '../../../engine/kernel/limits';
import type { Stretch } from '../../../engine/lessons/staging';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { finish } from '../../../engine/runs/work';
import { fingerprint } from '../../../engine/sharing/fingerprint';
import { grow } from '../../../engine/sharing/grow';
import { actsSince } from '../../../engine/sharing/save-run';
import { savedAct } from '../../../engine/sharing/saved-acts';
import { count, readMessage } from '../model/messages';

const schema = v.object({
  acts: v.array(savedAct),
  steps: v.pipe(count, v.maxValue(runLimits.steps)),
  fingerprint: v.string(),
});

/** A run without its setup, which the phones have from the lecture. */
export const writeImprovisation = (trace: AnyTrace, entry: ProtocolEntry): string =>
  JSON.stringify({
    acts: actsSince(0, trace, entry),
    steps: trace.steps.length,
    fingerprint: fingerprint(trace.steps),
  });

/** Null unless this page computes exactly the run that the lecturer has. */
export function readImprovisation(text: string, { trace, entry }: Stretch): AnyTrace | null {
  const saved = readMessage(schema, text);
  return saved && finish(grow({ ...saved, fork: 0 }, trace, entry));
}
