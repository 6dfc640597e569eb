import { entries } from '../../src/cli/entries';
import type { ProtocolEntry } from '../../src/engine/contract/entry';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { perform } from '../../src/engine/scenario/play';
import { scriptOf } from '../../src/protocols/shared/test/script';

/** A cluster that has started, after these commands. Semicolons separate the lines. */
export function runOf(setup: string, commands = ''): { readonly trace: AnyTrace; readonly entry: ProtocolEntry } {
  const script = scriptOf(`---\n${setup}\n---\nrun 1ms\nrun settled\n${commands}\n`.replaceAll('; ', '\n'), entries);
  const { trace, refused, unreached } = perform(script);
  if (refused !== null || unreached !== null) throw new Error(JSON.stringify(refused ?? unreached));
  return { trace, entry: script.entry };
}
