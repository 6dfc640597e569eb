import { atMost, detail, type Figure } from '../figures';
import { phoneRequests } from '../page/phone-requests';
import { median } from '../statistics';
import type { Bench } from './context';

/** One relay on loopback, with 100 and with 1,000 phones. Each loads the page before it joins. */
export async function classFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say('class');
  const page = await bench.page();
  const paths = await phoneRequests(page);
  const figures: Figure[] = [];
  for (const phones of [100, 1000]) {
    const load = await bench.measure('class', { phones, page, paths, rounds: bench.isQuick ? 2 : 10 });
    const group = `class: ${phones} phones on loopback`;
    const slowest = (name: string, times: readonly number[], goal: number): Figure => ({
      group,
      name,
      value: Math.max(...times),
      unit: 'ms',
      goal: atMost(goal),
      details: [detail('median', median(times), 'ms')],
    });
    const heap = detail('heap for each phone', (load.full.heapBytes - load.empty.heapBytes) / phones / 1000, 'kB');
    const empty = detail('without phones', load.empty.residentBytes / 1e6, 'MB');
    figures.push(
      slowest('the slowest move reaches 99% of the phones', load.movesMs, 1000),
      slowest('the slowest vote is stored and confirmed', load.votesMs, 2000),
      { group, name: 'answers lost or counted twice', value: load.miscounted, unit: '', goal: atMost(0), details: [] },
      {
        group,
        name: 'all load the page at once, join, and load a lecture of 30 kB',
        value: load.joinMs,
        unit: 'ms',
        goal: null,
        details: [
          detail('processor time of the server', load.joined.processorMs - load.empty.processorMs, 'ms'),
          detail('files for each phone', paths.length, ''),
          detail('their size', load.pageBytes / 1000, 'kB'),
        ],
      },
      {
        group,
        name: 'resident memory of the relay',
        value: load.full.residentBytes / 1e6,
        unit: 'MB',
        goal: null,
        details: [empty, heap],
      },
    );
  }
  return figures;
}
