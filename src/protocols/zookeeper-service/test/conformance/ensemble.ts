import type { Instant } from '../../../../engine/kernel/ids';
import { oncePer } from '../../../../engine/kernel/once-per';
import { begin } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { last } from '../../../../engine/kernel/vector';
import { execute } from '../../../../engine/scenario/execute';
import { readerFor, readLine } from '../../../../engine/scenario/read-command';
import type { RecordedConfig } from '../../../zookeeper/test/conformance/recording';
import { serviceEntry } from '../../entries';
import type { Service } from '../../model/state';

// These tests use only what a user has: the scenario language, and the facts that the command line prints.

export interface Run {
  readonly trace: Trace<Service>;
  readonly clock: Instant;
}
export type Fields = Readonly<Record<string, unknown>>;

export interface Result {
  readonly error: string | null;
  readonly path?: string;
  readonly data?: string | null;
  readonly stat?: Fields;
  readonly children?: readonly string[];
  readonly acl?: readonly { readonly perms: number; readonly scheme: string; readonly id: string }[];
  readonly count?: number;
  readonly parts?: readonly Result[];
}
export interface Request {
  readonly error: string | null;
  readonly zxid: string | null;
  readonly value: string | null;
  readonly result: Result | null;
  readonly output: string | null;
  readonly outcome: string;
  readonly atUs: number;
  readonly answeredAtUs: number | null;
}
export interface Client {
  readonly name: string;
  readonly state: string | null;
  readonly session: string | null;
  readonly timeout: number | null;
  readonly server: number | null;
  readonly events: readonly {
    readonly type: string;
    readonly state: string;
    readonly path: string | null;
    readonly zxid: string | null;
    readonly atUs: number;
  }[];
}
interface Facts {
  readonly committed: string;
  readonly servers: readonly { readonly lastZxid: string; readonly files: readonly string[] }[];
  readonly requests: readonly Request[];
  readonly clients: readonly Client[];
  readonly znodes: readonly { readonly path: string; readonly stat: Fields }[];
}

/** The recorded servers shared one machine. */
const timing = { latency: '200us..1ms', disk: '1ms' };

/** A run with this front matter. No process has started. */
export function runWith(fields: Fields): Run {
  const read = serviceEntry.dialect.readSetup({ servers: 3, start: 'none', timing, ...fields });
  if (!read.ok) throw new Error(`the setup is correct: ${JSON.stringify(read.problems)}`);
  const trace = begin(serviceEntry.protocol, read.value);
  return { trace, clock: trace.head.world.now };
}

/** An ensemble that serves. If there are several servers, S2 leads, as in the recordings. No client has started. */
export function ensembleWith(fields: Fields): Run {
  const run = runWith(fields);
  const servers = run.trace.setup.processes.filter(({ kind }) => kind !== 'client').map(({ name }) => `start ${name}`);
  const first = servers.length === 1 ? 1 : Math.floor(run.trace.setup.config.voters.length / 2) + 1;
  return play(run, ...servers.slice(0, first), 'run 300ms', ...servers.slice(first), 'run 300ms');
}

/** The front matter for a recorded setup. */
export function fieldsOf({ voters, observers, tickTime, javaProps = {} }: RecordedConfig, more: Fields = {}): Fields {
  const isOn = (name: string): boolean => String(javaProps[name]) === 'true';
  const config = {
    ...{ tickTime, maxClientCnxns: 0, checkInterval: javaProps['znode.container.checkIntervalMs'] },
    superDigest: javaProps['zookeeper.DigestAuthenticationProvider.superDigest'],
    ...{ extendedTypesEnabled: isOn('zookeeper.extendedTypesEnabled'), readOnlyMode: isOn('readonlymode.enabled') },
  };
  return { servers: voters, observers, config: { ...config, ...more } };
}

/** The recorder spoke the protocol itself, without the checks of the Java client. */
export const rawOn = (server: number, timeout = '30s'): Fields => ({ servers: [server], raw: true, timeout });

/** Starts clients one after the other. */
export const open = (run: Run, ...names: readonly string[]): Run =>
  play(run, ...names.flatMap((name) => [`start ${name}`, 'run 20ms']));

const readerOf = oncePer((setup: Trace<Service>['setup']) => readerFor(serviceEntry, setup));
const read = ({ trace }: Run, line: string) => readLine(readerOf(trace.setup), line, { file: 'test', line: 1 });

/** Whether the scenario language accepts a line. */
export const isCommand = (run: Run, line: string): boolean => read(run, line).ok;

/** Executes one line. It throws if the line is wrong, an expectation fails, or an invariant breaks. */
export function send(run: Run, line: string): Run {
  const found = read(run, line);
  if (!found.ok || found.command === null) throw new Error(`${line} is a command: ${JSON.stringify(found)}`);
  const { trace, clock, outcome } = execute(run.trace, found.command, serviceEntry, run.clock);
  const hasFailed =
    outcome.type === 'expected' ? !outcome.holds : outcome.type === 'refused' || outcome.type === 'unreached';
  if (hasFailed) throw new Error(`${line} succeeds: ${JSON.stringify(outcome)}`);
  if (trace.violations.length > 0) throw new Error(`${line} keeps ${last(trace.violations)?.invariant}`);
  return { trace, clock };
}

/** How often a request gets another 10 ms for its answer. */
const patience = 300;

/** Executes lines. After a request it waits for the answer, and until the other servers have caught up. */
export const play = (run: Run, ...lines: readonly string[]): Run =>
  lines.reduce((before, line) => {
    let after = send(before, line);
    if (after.trace.head.world.requests.length === before.trace.head.world.requests.length) return after;
    for (let i = 0; i < patience && (i === 0 || last(after.trace.head.world.requests)?.outcome === null); i++)
      after = send(after, 'run 10ms');
    return after;
  }, run);

export const factsOf = oncePer((run: Run) => serviceEntry.dialect.facts(run.trace) as unknown as Facts);

export function lastRequest(run: Run): Request {
  const request = factsOf(run).requests.at(-1);
  if (request === undefined) throw new Error('the run has a request');
  return request;
}

/** The error of the last request as in the recordings. */
export function codeOf(run: Run): string {
  const { outcome, error } = lastRequest(run);
  return outcome === 'pending' ? outcome : (error ?? 'OK');
}

export function clientIn(run: Run, name: string): Client {
  const client = factsOf(run).clients.find((each) => each.name === name);
  if (client === undefined) throw new Error(`${name} is a client`);
  return client;
}

/** The events that a client has got between two points of a run, such as `NodeCreated /a` or `Disconnected`. */
export const eventsBetween = (before: Run, after: Run, name: string): readonly string[] =>
  clientIn(after, name)
    .events.slice(clientIn(before, name).events.length)
    .map(({ type, state, path }) => (type === 'None' ? state : `${type} ${path}`));

export const secondsOf = ({ clock }: Run): number => clock / 1e6;
