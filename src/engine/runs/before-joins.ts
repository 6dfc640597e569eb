import type { ProtocolEntry } from '../contract/entry';
import { carryOver, type Successor } from '../kernel/carry-over';
import type { ProtocolTypes } from '../kernel/protocol';
import { atRevision, revisionOf } from '../kernel/revision';
import { rewind } from '../kernel/run';
import type { Setup } from '../kernel/world';
import { readParts } from '../scenario/script';
import type { AnyTrace } from './any-trace';
import { carriedRun } from './carried-run';
import type { MadeRun } from './made-run';
import type { ScenarioSource } from './registry';
import { currentTrace } from './selectors';
import { beforeFirst, instantOf } from './timeline';

export interface Cluster {
  readonly entry: ProtocolEntry;
  readonly setup: Setup<ProtocolTypes>;
}

/** The run of the scenario up to a step, before its first step, and without the clients that the user has added. */
export function asBegun(run: MadeRun, end: number = run.scriptEnd): MadeRun {
  const { entry, scenario, notes, scriptEnd } = run;
  const trace = rewind(currentTrace({ branches: run.branches, branch: 0 }), end);
  const branches = [{ id: 0, name: '', trace, parent: null }];
  const playhead = instantOf(trace, beforeFirst);
  const begun = { entry, scenario, notes, scriptEnd, branches, branch: 0, playhead, step: beforeFirst };
  const earlier = beforeJoins(run, trace);
  if (earlier === null) return begun;
  const carried = carriedRun(begun, (each) => carryOver(each, earlier.setup, earlier.successor));
  return { ...carried, entry: earlier.entry, scenario: earlier.scenario };
}

/** The cluster of a run before any client has joined it. One setup always gives the same object. */
export function firstCluster(run: MadeRun): Cluster {
  const trace = currentTrace(run);
  const known = clusters.get(trace.setup) ??
    beforeJoins(run, rewind(trace, beforeFirst)) ?? { entry: run.entry, setup: trace.setup };
  clusters.set(trace.setup, known);
  return known;
}
const clusters = new WeakMap<Cluster['setup'], Cluster>();

interface Earlier extends Cluster {
  readonly scenario: ScenarioSource;
  readonly successor: Successor<ProtocolTypes>;
}

function beforeJoins({ entry: own, scenario: { id, parts } }: MadeRun, trace: AnyTrace): Earlier | null {
  const earlier = own.beforeJoins?.(parts.fields, trace);
  if (!earlier) return null;
  const scenario = { id, parts: { ...parts, fields: earlier.fields } };
  const read = readParts({ file: id, parts: scenario.parts }, [own.replaced ?? own, own]);
  if (!read.ok) return null;
  const { entry } = read.script;
  const setup = atRevision(entry.protocol, read.script.setup, revisionOf(trace.setup));
  return { entry, setup, scenario, successor: { protocol: entry.protocol, request: earlier.request } };
}
