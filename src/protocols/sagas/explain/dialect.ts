import type { Dialect, Expectation } from '../../../engine/contract/dialect';
import type { ReadWords } from '../../../engine/kernel/read-result';
import type { Trace } from '../../../engine/kernel/trace';
import { toArray } from '../../../engine/kernel/vector';
import { nameIn, processOf, type Setup } from '../../../engine/kernel/world';
import { invariantFacts, requestFacts } from '../../shared/facts';
import { upcoming } from '../../shared/upcoming';
import { atEnd, fail, helpIn, meant, processCalled, same, type Words } from '../../shared/words';
import type { ShopProtocol } from '../model/protocol';
import { orderMachines, serviceMachines } from '../model/protocol';
import { dueCalls, orderService, recordsIn, type Shop } from '../model/state';
import { readSetup, writeSetup } from './setup';
import { diskOf, obstacleTo, stateOf, writeRequest } from './situation';

const help = helpIn('sagas');
const firstCalls = { saga: 'Do', tcc: 'Try', outbox: 'Event' } as const;

export const dialectOf = (protocol: ShopProtocol): Dialect<Shop> => ({
  readSetup: (fields) => readSetup(protocol, fields),
  writeSetup,
  roles: { coordinator: () => orderService },
  readRequest,
  writeRequest,
  requests: [
    help('order NUMBER', 'order 2', 'order'),
    help('read', 'read', 'read', 'S'),
    help('take NUMBER', 'take 1', 'take', 'S'),
  ],
  readExpectation,
  expectations: [
    help('PROCESS STATE', 'O idle', 'state'),
    help('PROCESS available NUMBER', 'S available 5', 'available'),
    help('PROCESS frozen NUMBER', 'A frozen 0', 'frozen'),
    help('PROCESS calls NUMBER', 'O calls 0', 'calls'),
  ],
  isSettled,
  facts,
  samples: {
    message: firstCalls[protocol.id],
    answer: 'OK',
    timer: 'answer',
    milestone: protocol.id === 'outbox' ? 'delivered' : 'completed',
  },
});

function readRequest(words: Words): ReadWords<Shop['request']> {
  const [verb = '', number = ''] = words;
  const type = verb.toLowerCase();
  if (type === 'read') return atEnd(words, 1, { ok: true, value: { type } });
  if (type !== 'order' && type !== 'take') return fail(0, 'scenario.oneOf order, read, take');
  if (!/^[1-9]\d{0,3}$/.test(number)) return fail(1, 'scenario.numberIn 1..9999');
  return atEnd(words, 2, { ok: true, value: { type, amount: Number(number) } });
}

export const statesOf = ({ states = {} }: { readonly states?: object }): readonly string[] =>
  Object.keys(states).filter((state) => state !== 'starting');

export function readExpectation(words: Words, setup: Setup<Shop>): ReadWords<Expectation<Shop>> {
  const [name, second, number = ''] = words;
  const process = processCalled(setup, name);
  if (process === undefined) return fail(0, 'scenario.oneOf invariants, invariant, request, O, S, A');
  const [charts, counts] =
    process.kind === 'order' ? [orderMachines, ['calls']] : [serviceMachines, ['available', 'frozen']];
  const states = statesOf(charts[setup.config.pattern]);
  const word = meant([...states, ...counts], second);
  if (word === undefined) return fail(1, `scenario.oneOf ${[...states, ...counts, 'up', 'down', 'paused'].join(', ')}`);
  if (states.includes(word))
    return atEnd(
      words,
      2,
      same<Shop>(word, ({ head }) => stateOf(processOf(head.world, process.id)) ?? 'down'),
    );
  if (!/^-?\d{1,9}$/.test(number)) return fail(2, 'scenario.numberIn -999999999..999999999');
  const found = ({ head }: Trace<Shop>): string => {
    const { free, frozen, calls } = diskOf(head.world, process.id);
    return `${word} ${word === 'available' ? free : word === 'frozen' ? frozen : calls.length}`;
  };
  return atEnd(words, 3, same(`${word} ${Number(number)}`, found));
}

/** Nothing is in flight, and the order service has finished or can only repeat calls that cannot succeed. */
function isSettled({ head: { world } }: Trace<Shop>): boolean {
  if (upcoming(world).some(({ type }) => type === 'arrive' || type === 'boot' || type === 'event')) return false;
  if (world.processes.some(({ status, disk }) => status === 'up' && disk.writing !== null)) return false;
  const caller = processOf(world, orderService);
  if (caller?.status !== 'up') return true;
  return (
    stateOf(caller) !== 'pending' &&
    dueCalls(caller.disk.stable, world.setup.config).every(({ to }) => obstacleTo(world, to) !== null)
  );
}

function facts(trace: Trace<Shop>): Readonly<Record<string, unknown>> {
  const { world } = trace.head;
  const processes = world.processes.map((process) => {
    const { id, kind, status, disk } = process;
    const { orders, calls, free, frozen } = disk.stable;
    const committed =
      kind === 'order'
        ? { orders: toArray(orders), calls: calls.map(({ to, call }) => ({ to: nameIn(world, to), ...call })) }
        : { available: free, frozen, records: recordsIn(disk.stable) };
    return {
      id,
      name: nameIn(world, id),
      kind,
      status: status === 'dead' ? 'down' : status,
      state: stateOf(process),
      ...committed,
    };
  });
  return {
    format: 'ensemble-saga-facts',
    version: 1,
    protocol: trace.setup.protocol,
    seed: trace.setup.seed,
    timeUs: world.now,
    steps: trace.steps.length,
    processes,
    requests: toArray(world.requests).map((each) => requestFacts(each, writeRequest(each.request))),
    invariants: invariantFacts(trace),
  };
}
