import type { Expectation, VerbHelp } from '../../../../engine/contract/dialect';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { ownValue } from '../../../../engine/kernel/own-value';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type Setup } from '../../../../engine/kernel/world';
import { atEnd, fail, helpIn, meant, processCalled, readNumber, same, type Words } from '../../../shared/words';
import { readExpectation as readOfEnsemble } from '../../../zookeeper/explain/dialect/expectations';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { isConnected } from '../../model/client/state';
import { clientOf, withServersOnly } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { verdictOn, verdicts } from '../history/consistency';
import { operationsIn } from '../history/operations';
import { lastKnown, milestonesOf, sessionOf } from '../overview';

const form = helpIn('zookeeper');

export const clientExpectations: readonly VerbHelp[] = [
  form('CLIENT session open | expired | closed | none', 'C1 session open', 'expectSession'),
  form('CLIENT state STATE', 'C1 state SyncConnected', 'expectKeeperState'),
  form('CLIENT connected [SERVER]', 'C1 connected', 'expectConnected'),
  form('CLIENT disconnected', 'C1 disconnected', 'expectDisconnected'),
  form('CLIENT event TYPE [PATH]', 'C1 event NodeDeleted /a', 'expectEvent'),
  form('CLIENT events NUMBER', 'C1 events 1', 'expectEvents'),
  form('CLIENT result "VALUE"', 'C1 result "x"', 'expectResult'),
  form('CLIENT holds [PATH | nothing]', 'C1 holds /lock', 'expectHolds'),
  form('CLIENT shows WORDS', 'C1 shows reads x', 'expectShows'),
  form('history linearizable | sequential | neither', 'history linearizable', 'expectHistory'),
];

type Read = ReadWords<Expectation<Service>>;
type Run = Trace<Service>;

export function readExpectation(words: Words, setup: Setup<Service>): Read {
  const [first, second = '', ...rest] = words;
  if (meant(['history'], first))
    return atEnd(
      words,
      2,
      word(verdicts, second, 1, (trace) => verdictOn(operationsIn(trace))),
    );
  const process = processCalled(setup, first);
  if (process?.kind === 'client') {
    const [most, read] = ownValue(aboutClient, second.toLowerCase()) ?? [];
    if (read === undefined)
      return fail(1, `scenario.oneOf ${[...Object.keys(aboutClient), 'up', 'down', 'paused'].join(', ')}`);
    return atEnd(words, 2 + (most ?? 0), read(process.id, rest, setup));
  }
  const read = readOfEnsemble(words, setup as unknown as Setup<ZooKeeper>);
  return read.ok ? { ok: true, value: { check: (trace) => read.value.check(withServersOnly(trace)) } } : read;
}

function word(
  choices: readonly string[],
  given: string | undefined,
  position: number,
  find: (trace: Run) => string,
): Read {
  const wanted = meant(choices, given);
  return wanted === undefined ? fail(position, `scenario.oneOf ${choices.join(', ')}`) : same(wanted, find);
}

const checked = (check: Expectation<Service>['check']): Read => ({ ok: true, value: { check } });
const known = ({ head }: Run, id: ProcessId) => lastKnown(processOf(head.world, id));

function connection(trace: Run, id: ProcessId): string {
  const client = clientOf(processOf(trace.head.world, id));
  return client !== null && isConnected(client) ? `connected ${nameIn(trace, client.server ?? id)}` : 'disconnected';
}

const states = ['SyncConnected', 'Disconnected', 'ConnectedReadOnly', 'Expired', 'AuthFailed', 'Closed'];
const eventTypes = [
  ...['NodeCreated', 'NodeDeleted', 'NodeDataChanged', 'NodeChildrenChanged'],
  ...['DataWatchRemoved', 'ChildWatchRemoved', 'PersistentWatchRemoved', ...states],
];

/** A change of the state goes by the name of that state. */
const eventsOf = (trace: Run, id: ProcessId): readonly string[] =>
  milestonesOf(trace, id, 'notified').map(({ facts }) =>
    facts.path === null ? String(facts.state) : `${facts.event} ${facts.path}`,
  );

/** Whether the first words of a text are these. */
const begins = (text: string, wanted: string): boolean => `${text} `.startsWith(`${wanted} `);

/** Each expectation with the most words that can follow it. */
const aboutClient: Readonly<
  Record<string, readonly [number, (id: ProcessId, rest: Words, setup: Setup<Service>) => Read]>
> = {
  session: [
    1,
    (id, [given]) =>
      word(
        ['open', 'expired', 'closed', 'none'],
        meant(['alive', 'connected'], given) ? 'open' : given,
        2,
        ({ head: { world } }) => sessionOf(world, processOf(world, id)).state.replace('frozen', 'open'),
      ),
  ],
  state: [1, (id, [given]) => word(states, given, 2, (trace) => known(trace, id)?.state ?? 'Disconnected')],
  connected: [
    1,
    (id, [given], setup) => {
      const server = processCalled(setup, given);
      if (given !== undefined && (server === undefined || server.kind === 'client'))
        return fail(2, 'zookeeper.scenario.serverId');
      const wanted = server === undefined ? 'connected' : `connected ${server.name}`;
      return checked((trace) => ({ holds: begins(connection(trace, id), wanted), found: connection(trace, id) }));
    },
  ],
  disconnected: [0, (id) => same('disconnected', (trace) => connection(trace, id))],
  event: [
    2,
    (id, [given, path]) => {
      const type = meant(eventTypes, given);
      if (type === undefined) return fail(2, `scenario.oneOf ${eventTypes.join(', ')}`);
      return checked((trace) => {
        const events = eventsOf(trace, id);
        const holds = events.some((event) => (path === undefined ? begins(event, type) : event === `${type} ${path}`));
        return { holds, found: events.map((event) => `event ${event}`).join(', ') || 'events 0' };
      });
    },
  ],
  events: [
    1,
    (id, [given]) =>
      readNumber(given, 2, (count) =>
        same(
          `events ${count}`,
          (trace) => `events ${eventsOf(trace, id).filter((event) => !states.includes(event)).length}`,
        ),
      ),
  ],
  result: [
    1,
    (id, [value]) =>
      value === undefined
        ? fail(2, 'zookeeper.scenario.data')
        : same(`result ${JSON.stringify(value)}`, ({ head }) => {
            const outcome = toArray(head.world.requests).findLast(({ target }) => target === id)?.outcome;
            return `result ${outcome?.type === 'answered' ? JSON.stringify(outcome.result.value) : 'null'}`;
          }),
  ],
  holds: [
    1,
    (id, [wanted]) =>
      checked(({ head }) => {
        const name = clientOf(processOf(head.world, id))?.program?.holds?.name ?? 'nothing';
        return { holds: wanted === undefined ? name !== 'nothing' : wanted === name, found: `holds ${name}` };
      }),
  ],
  shows: [
    20,
    (id, rest) =>
      same(['shows', ...rest].join(' '), (trace) => {
        const { key = 'nothing', value = '' } = known(trace, id)?.program?.shows ?? {};
        return `shows ${key} ${value}`.trim();
      }),
  ],
};
