import type { ProtocolEntry } from '../contract/entry';
import type { Joining, JoinRefusal } from '../contract/joining';
import { assert } from '../kernel/assert';
import { carryOver } from '../kernel/carry-over';
import type { ProcessId } from '../kernel/ids';
import { revisionOf } from '../kernel/revision';
import { rewind } from '../kernel/run';
import { readParts } from '../scenario/script';
import { carriedRun } from './carried-run';
import type { MadeRun } from './made-run';
import { withChangedFields } from './same-run';
import { currentTrace } from './selectors';

/** A protocol that has clients. */
export interface Host {
  readonly entry: ProtocolEntry;
  readonly joining: Joining;
}

export type WithClient = { readonly ok: true; readonly run: MadeRun; readonly client: ProcessId } | JoinRefusal;

/** The same run with a client that can start at the playhead. It is refused if the servers differ there, or at the end of a branch. */
export function withClient(old: MadeRun, { entry, joining }: Host, server: ProcessId | null = null): WithClient {
  const past = rewind(currentTrace(old), old.step);
  const plan = joining.plan(old.scenario.parts.fields, past.head.world, server);
  if (!plan.ok) return plan;
  const scenario = withChangedFields(old.scenario, plan.fields);
  // A saved run gets its setup in the same way.
  const parts = { ...scenario.parts, lines: [], fields: { ...plan.fields, revision: String(revisionOf(past.setup)) } };
  const read = readParts({ file: scenario.id, parts }, [entry]);
  assert(read.ok, 'a plan has a valid setup');
  const { setup } = read.script;
  const client = setup.processes.find(({ name }) => name === plan.name);
  assert(client !== undefined, 'a plan has its client');
  const run = carriedRun(old, (trace) =>
    carryOver(trace, setup, { protocol: entry.protocol, request: joining.request }),
  );
  const reason = [
    joining.difference(past, rewind(currentTrace(run), run.step)),
    ...old.branches.map(({ id, trace }) => joining.difference(trace, currentTrace({ ...run, branch: id }))),
  ].find((each) => each !== null);
  if (reason !== undefined) return { ok: false, reason, offersCluster: true };
  return { ok: true, run: { ...run, entry, scenario }, client: client.id };
}
