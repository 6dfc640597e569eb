import { entries } from '../../src/cli/entries';
import { instant } from '../../src/engine/kernel/ids';
import { advanceTo, begin, intervene } from '../../src/engine/kernel/run';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { collectGarbage } from '../gc-pauses';
import { type Lap, stopwatch } from '../stopwatch';

export interface ProtocolInput {
  readonly name: string;
  /** Without it, the protocol has five servers, acceptors or participants. */
  readonly servers?: number;
  readonly steps: number;
  readonly warmUpSteps: number;
}
export interface ProtocolOutput {
  readonly steps: number;
  readonly run: Lap;
  readonly simulatedMs: number;
  /** User and system time of all threads. So it includes the garbage collector and the compiler. */
  readonly processorMs: number;
}

/** Virtual time between two requests. Each ends before the next one begins. */
const betweenRequests = 100_000;

/** The goal is for five servers. Each protocol gets the first of these setups that it can read. */
const sizes = [{ acceptors: 5 }, { servers: 5 }, { participants: 5 }, {}];

/** The speed of a run with one request after another, with the auditor and keeping the trace. */
export function measureProtocol(input: ProtocolInput): ProtocolOutput {
  driven(input, input.warmUpSteps);
  collectGarbage();
  const used = process.cpuUsage();
  const lap = stopwatch();
  const { steps, head } = driven(input, input.steps);
  const run = lap();
  const { user, system } = process.cpuUsage(used);
  return { steps: steps.length, run, simulatedMs: head.world.now / 1000, processorMs: (user + system) / 1000 };
}

/** A run of at least `steps` steps. The leader, or else the first process, repeats the first request that the protocol documents. */
function driven({ name, servers }: ProtocolInput, steps: number): AnyTrace {
  const entry = entries.find(({ protocol }) => protocol.id === name);
  const candidates = servers === undefined ? sizes : [{ servers }];
  const setup = candidates.map((fields) => entry?.dialect.readSetup(fields)).find((read) => read?.ok);
  const request = entry?.dialect.readRequest(entry.dialect.requests[0]?.example.split(' ') ?? []);
  if (!entry || !setup?.ok || !request?.ok) throw new Error(`${name} has a default setup and an example of a request`);
  let trace: AnyTrace = advanceTo(begin(entry.protocol, setup.value), instant(2_000_000));
  while (trace.steps.length < steps) {
    const process = entry.dialect.roles.leader?.(trace.head.world) ?? setup.value.processes[0]?.id;
    if (process === undefined) throw new Error(`${name} has processes`);
    const asked = intervene(trace, { type: 'request', process, request: request.value });
    if (!asked.ok) throw new Error(`a process that is up takes a request: ${asked.refusal}`);
    trace = advanceTo(asked.trace, instant(asked.trace.head.world.now + betweenRequests));
  }
  return trace;
}
