import { entries } from '../../src/cli/entries';
import type { ProtocolEntry } from '../../src/engine/kernel/entry';
import { linkOf } from '../../src/engine/sharing/link';
import { savedRunOf } from '../../src/engine/sharing/save-run';
import { type ButtonId, pressButton } from '../../src/state/player/acts/buttons';
import { liveCluster } from '../../src/state/player/live/live-fixture';
import { atMost, detail, type Figure } from '../figures';
import { delayOfKey } from '../page/key-delay';
import { atRest } from '../page/rest';
import { closePage, type Pages, withBrowser } from '../page/served';
import { median } from '../statistics';
import type { Bench } from './context';

interface Cluster {
  readonly servers: number;
  readonly acts: number;
  readonly goalMs: number;
}

const clusters: readonly Cluster[] = [
  { servers: 5, acts: 0, goalMs: 100 },
  { servers: 5, acts: 50, goalMs: 100 },
  { servers: 25, acts: 0, goalMs: 400 },
];
/** After these, the cluster is healthy again. */
const round: readonly ButtonId[] = ['kill', 'restore', 'split', 'restore', 'write'];

/** Measures the time from "Kill the leader" to the picture of the dead server, for the first act of a visit. */
export async function actFigures(bench: Bench): Promise<readonly Figure[]> {
  return withBrowser(bench.root, await bench.page(), async (pages) => {
    const figures: Figure[] = [];
    for (const entry of entries.filter(({ protocol }) => ['zookeeper', 'raft'].includes(protocol.id))) {
      const group = `from the act to the picture, ${entry.protocol.id}`;
      let firstMs: number | null = null;
      for (const cluster of clusters) {
        const name = `${cluster.servers} servers, after ${cluster.acts} acts`;
        bench.say(name);
        const link = await linkTo(entry, cluster);
        const times: number[] = [];
        for (let visit = 0; visit < (bench.isQuick ? 1 : 5); visit++) times.push(await killLeader(pages, link));
        const value = median(times);
        firstMs ??= value;
        const details = [detail('compared with the first', value / firstMs, 'times')];
        figures.push({ group, name, value, unit: 'ms', goal: atMost(cluster.goalMs), details });
      }
    }
    return figures;
  });
}

async function linkTo(entry: ProtocolEntry, { servers, acts }: Cluster): Promise<string> {
  const { get, leave } = liveCluster(
    `---\nprotocol: ${entry.protocol.id}\nservers: ${servers}\n---\nrun settled`,
    entry,
  );
  for (const button of Array.from({ length: acts / round.length }, () => round).flat()) {
    if (!pressButton(get(), button)) throw new Error(`the button "${button}" can be pressed`);
    get().toEnd();
  }
  leave();
  const made = await linkOf(savedRunOf(get(), { entries: [entry], scenarios: [] }), '');
  if (!made.ok) throw new Error(`the run has a link: ${made.problem.id}`);
  return made.link;
}

async function killLeader(pages: Pages, link: string): Promise<number> {
  const page = await pages.page(async () => undefined, link);
  await page.waitForLoadState('networkidle');
  await atRest(page);
  await page.getByTestId('act-kill').focus();
  const delay = await delayOfKey(page, 'Enter', '[data-life=down]');
  await closePage(page);
  return delay;
}
