import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Trace } from '../../../engine/kernel/trace';
import { openScenario } from '../../../engine/runs/opening';
import type { Registry, ScenarioSource } from '../../../engine/runs/registry';
import { sourceOf } from '../../../state/player/source-fixture';
import { commitEntries } from '../explain/run-fixture';
import type { AtomicCommit } from '../model/state';

const folder = join('src', 'protocols', 'atomic-commit', 'scenarios');

export const commitRegistry: Registry = {
  entries: commitEntries as unknown as readonly ProtocolEntry[],
  scenarios: readdirSync(folder)
    .filter((name) => name.endsWith('.txt'))
    .map((name) => sourceOf(name.replace(/\.txt$/, ''), readFileSync(join(folder, name), 'utf8'))),
};

export function shipped(id: string): ScenarioSource {
  const source = commitRegistry.scenarios.find((scenario) => scenario.id === id);
  if (source === undefined) throw new Error(`no scenario ${id}`);
  return source;
}

export function runOf(source: ScenarioSource | string) {
  const opened = openScenario(typeof source === 'string' ? sourceOf('test', source) : source, commitRegistry);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return opened.trace as unknown as Trace<AtomicCommit>;
}
