import { readFileSync } from 'node:fs';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { writeTrace } from '../../src/engine/trace-formats/write-trace';
import { zookeeperEntry } from '../../src/protocols/zookeeper/entries';
import { dialect } from '../../src/protocols/zookeeper/explain/dialect/dialect';
import { type ClusterTrace, clusterOf, driven, elected } from '../cluster';

interface ExportSizeInput {
  readonly scenarios: readonly string[];
  readonly servers: number;
  readonly steps: number;
}

const entry = zookeeperEntry;

/** Measures the size of exported files, for some scenarios and a long run. */
export function measureExportSize({ scenarios, servers, steps }: ExportSizeInput) {
  const shipped = scenarios.map((path) => sizeOf(nameOf(path), runOf(path)));
  return { runs: [...shipped, sizeOf(`long run, ${servers} servers`, driven(elected(clusterOf(servers)), steps))] };
}

function runOf(path: string): ClusterTrace {
  const read = readScript({ file: path, text: readFileSync(path, 'utf8') }, [entry]);
  if (!read.ok) throw new Error(`a shipped scenario can be read: ${path}`);
  return perform(read.script).trace;
}

/** The setup does not count. */
function sizeOf(name: string, trace: ClusterTrace) {
  const setup = JSON.stringify(dialect.writeSetup(trace.setup));
  const bytes = Buffer.byteLength(writeTrace(trace, entry)) - Buffer.byteLength(setup);
  return { name, steps: trace.steps.length, bytesPerStep: bytes / trace.steps.length };
}

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1).replace(/\.txt$/, '');
