import type { Trace } from '../../../engine/kernel/trace';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { raftEntry } from '../entries';
import type { Raft } from '../model/state';

/** Plays a scenario, in which every command and every `expect` must succeed. */
export function played(text: string): Trace<Raft> {
  const { trace, refused, unreached, failedExpectations } = perform(scriptOf(text, [raftEntry]));
  const problems = [refused, unreached, ...failedExpectations.map(({ command }) => command.text)].filter(Boolean);
  if (problems.length > 0) throw new Error(JSON.stringify(problems));
  return trace;
}
