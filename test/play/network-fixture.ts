import { readFileSync } from 'node:fs';
import { tabRuns } from '../../src/app/protocol-tabs';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import type { Registry, ScenarioSource } from '../../src/engine/runs/registry';
import { sourceOf } from '../../src/state/player/source-fixture';

/** The run of every tab and variant, and one with clients of ZooKeeper. */
export const tabSources: readonly ScenarioSource[] = [
  ...shippedScenarios()
    .filter(({ id }) => tabRuns.includes(id))
    .map(({ id, path }) => sourceOf(id, readFileSync(path, 'utf8'))),
  sourceOf('with-clients', '---\n{servers: 3, clients: 2}\n---\n'),
];

export const tabRegistry: Registry = { entries, scenarios: tabSources, tabRuns };
