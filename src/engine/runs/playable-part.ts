import type { ProtocolEntry } from '../contract/entry';
import { assert } from '../kernel/assert';
import { begin } from '../kernel/run';
import { execute } from '../scenario/execute';
import { readParts } from '../scenario/script';
import type { AnyTrace } from './any-trace';
import type { ScenarioSource } from './registry';
import { newClusterRules, runToRest } from './run-to-rest';
import { finish } from './work';

/**
 * Cuts a scenario of acts and `run settled` before the first command that is refused, or keeps failing before it comes to
 * rest. Such a command would hide the failed rounds, or take seconds and then give up. The page plays on from the last line, so the user sees what goes wrong.
 */
export function playablePart({ id, parts }: ScenarioSource, entry: ProtocolEntry): ScenarioSource {
  const read = readParts({ file: id, parts }, [entry]);
  assert(read.ok, 'a new cluster has a valid setup');
  let trace: AnyTrace | null = begin(entry.protocol, read.script.setup);
  let [lines, acts] = [0, 0];
  for (const command of read.script.commands) {
    if (command.verb === 'run') trace = settled(trace, entry);
    else {
      const done: ReturnType<typeof execute> = execute(trace, command, entry);
      trace = done.outcome.type === 'done' ? done.trace : null;
    }
    if (trace === null) break;
    lines += 1;
    if (command.verb !== 'run') acts += 1;
  }
  const { opens: _, ...others } = parts.fields;
  const fields = acts === 0 ? others : { ...parts.fields, opens: String(acts) };
  return { id, parts: { ...parts, fields, lines: parts.lines.slice(0, lines) } };
}

function settled(start: AnyTrace, entry: ProtocolEntry): AnyTrace | null {
  const { trace, reason } = finish(runToRest(start, entry, newClusterRules(start)));
  return reason === 'atRest' ? trace : null;
}
