import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Trace } from '../../../engine/kernel/trace';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from './script';

/** Plays a scenario, in which every command and every `expect` must succeed. */
export function playedIn<P extends ProtocolTypes>(entry: ProtocolEntry<P>, text: string): Trace<P> {
  const { trace, refused, unreached, failedExpectations } = perform(scriptOf(text, [entry]));
  const problems = [refused, unreached, ...failedExpectations.map(({ command }) => command.text)].filter(Boolean);
  if (problems.length > 0) throw new Error(JSON.stringify(problems));
  return trace;
}
