import type { Load } from '../cases/clients';
import type { Compared } from '../cases/joining';
import { atMost, detail, type Figure } from '../figures';
import type { Bench } from './context';

const reads: Load = { znodes: 10, round: ['get /many/n-0000000005'], rounds: 2000 };
const writes: Load = { znodes: 10, round: ['set /many/n-0000000005 y'], rounds: 1000 };
const sessions: Load = { znodes: 10, round: ['create -e /many/e x', 'close', 'connect'], rounds: 100 };
const watched: Load = { znodes: 100, round: ['ls -R -w /many', 'reconnect S2', 'sync /', 'reconnect S1'], rounds: 5 };
const fired: Load = { znodes: 100, round: ['ls -R -w /many', 'deleteall /many'], rounds: 1 };
const listed: Load = { znodes: 1000, round: ['ls -R /many'], rounds: 1 };
const otherWrites: Load = { znodes: 1000, round: ['set /a y'], rounds: 1000 };
const joint: Load = { ...writes, config: { reconfigEnabled: 'on' }, rounds: 300 };
const asked: Load = { ...writes, rounds: 300, asksIfSettled: true };

/** Each load with its large form, and how many times as much work that is. */
const comparisons: readonly (readonly [name: string, small: Load, change: Partial<Load>, work?: number])[] = [
  ['a read among 10,000 znodes, and among 10', reads, { znodes: 10_000 }],
  ['a write among 10,000 znodes, and among 10', writes, { znodes: 10_000 }],
  ['the same, asking whether the run has settled', asked, { znodes: 10_000 }],
  ['a session with an ephemeral znode among 10,000, and among 10', sessions, { znodes: 10_000 }],
  ['listing each of 10,000 znodes, and of 1,000', listed, { znodes: 10_000 }, 10],
  ['a write next to 1,000 watches, and next to none', otherWrites, { before: ['ls -R -w /many'] }],
  ['setting and moving each of 1,000 watches, and of 100', watched, { znodes: 1000 }, 10],
  ['setting and firing each of 1,000 watches, and of 100', fired, { znodes: 1000 }, 10],
  ['a write after 3,000 others, and after none, with reconfigEnabled', joint, { before: Array(3000).fill('set /a y') }],
];

/** Measures how many calls the engine simulates in a second, and what large trees and many watches add to the cost of one. */
export async function clientFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say('clients');
  const loads = comparisons.flatMap(([, small, change]) => [small, { ...small, ...change }]);
  const times = await bench.measure('clients', { loads, passes: bench.isQuick ? 2 : 6 });
  const timeAt = (index: number): number => times[index] ?? Number.NaN;
  const speeds = Object.entries({ reads, writes }).map(([name, load]) => ({
    ...{ group: 'clients: one call after another, three servers, keeping the trace', name },
    ...{ value: 1e6 / timeAt(loads.indexOf(load)), unit: 'calls/s', goal: null, details: [] },
  }));
  const ratios = comparisons.map(([name, , , work = 1], i) => ({
    ...{ group: 'clients: the cost of size', name, unit: 'times', goal: atMost(2) },
    value: timeAt(2 * i + 1) / work / timeAt(2 * i),
    details: [detail('a large round', timeAt(2 * i + 1) / 1000, 'ms')],
  }));
  return [...speeds, ...ratios, ...(await joiningFigures(bench))];
}

async function joiningFigures(bench: Bench): Promise<readonly Figure[]> {
  const figure = (name: string, most: number, { ms, plainMs }: Compared): Figure => ({
    group: 'clients: joining and telling',
    name,
    value: ms,
    unit: 'ms',
    goal: atMost(most),
    details: [detail('compared with the run without clients', ms / plainMs, 'times')],
  });
  return [
    figure('adding a client to the first run', 500, await bench.measure('joining', { root: bench.root })),
    figure(
      'telling a start of 25 servers with clients',
      3000,
      await bench.measure('tellingClients', { servers: 25, start: 'first' }),
    ),
    figure(
      'the same with clients that join later',
      3000,
      await bench.measure('tellingClients', { servers: 25, start: 'later' }),
    ),
  ];
}
