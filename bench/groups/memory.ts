import { atMost, detail, type Figure } from '../figures';
import { number } from '../table';
import type { Bench } from './context';

export async function memoryFigures(bench: Bench): Promise<readonly Figure[]> {
  const steps = bench.isQuick ? 20_000 : 100_000;
  const figures: Figure[] = [];
  for (const servers of [5, 25, 51]) {
    bench.say(`memory, ${servers} servers`);
    const { bytesPerStep, cacheBytes } = await bench.measure('retained', { servers, steps });
    figures.push({
      ...{ group: `memory: kept a step, ${number(steps)} steps`, name: `${servers} servers`, value: bytesPerStep },
      ...{ unit: 'bytes', goal: servers === 5 ? atMost(1000) : null, details: [] },
    });
    const group = 'memory: the cache of recent worlds';
    figures.push({
      group,
      name: `${servers} servers`,
      value: cacheBytes / 1e6,
      unit: 'MB',
      goal: atMost(10),
      details: [],
    });
  }
  for (const protocol of ['zookeeper', 'raft'])
    for (const servers of bench.isQuick ? [5] : [5, 25]) {
      const name = `${protocol}, ${servers} servers`;
      bench.say(`memory, an idle hour of ${name}`);
      const { growth, addedBytes } = await bench.measure('idleHour', { protocol, servers });
      figures.push({
        group: 'memory: heap after an idle hour, with the same link',
        name,
        value: growth * 100,
        unit: '%',
        goal: atMost(105),
        details: [detail('added', addedBytes, 'bytes')],
      });
    }
  return figures;
}
