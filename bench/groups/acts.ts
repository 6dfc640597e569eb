import { entries } from '../../src/cli/entries';
import type { ProtocolEntry } from '../../src/engine/contract/entry';
import { savedRunOf } from '../../src/engine/sharing/save-run';
import { type ButtonId, pressButton } from '../../src/state/player/acts/buttons';
import { liveCluster } from '../../src/state/player/live/live-fixture';
import { atMost, detail, type Figure } from '../figures';
import { linkIn } from '../link';
import { withBothVersions } from '../page/both-versions';
import { delayOfKey } from '../page/key-delay';
import { atRest } from '../page/rest';
import { closePage, type Pages } from '../page/served';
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

/** The most that a kill may take, as a share of its time in the other version. */
const goals = { first: 1, second: 1 };
type Delays = Readonly<Record<keyof typeof goals, number>>;

/** Measures the time from "Kill the leader" to the picture of the dead server, for the first two kills of a visit. */
export const actFigures = (bench: Bench): Promise<readonly Figure[]> =>
  withBothVersions(bench, (own, other) => figuresOf(bench, own, other));

async function figuresOf(bench: Bench, own: Pages, other?: Pages): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const entry of entries.filter(({ protocol }) => ['zookeeper', 'raft'].includes(protocol.id)))
    for (const cluster of clusters) {
      const group = `from the act to the picture, ${entry.protocol.id}, ${cluster.servers} servers after ${cluster.acts} acts`;
      bench.say(group);
      const link = await linkTo(bench, entry, cluster);
      const [ours, theirs]: [Delays[], Delays[]] = [[], []];
      for (let visit = 0; visit < (bench.isQuick ? 1 : 5); visit++) {
        ours.push(await killTwice(own, link));
        if (other) theirs.push(await killTwice(other, link));
      }
      for (const kill of ['first', 'second'] as const) {
        const value = median(ours.map((delays) => delays[kill]));
        figures.push({ group, name: `${kill} kill`, value, unit: 'ms', goal: atMost(cluster.goalMs), details: [] });
        if (other === undefined) continue;
        const before = median(theirs.map((delays) => delays[kill]));
        const details = [detail('against', before, 'ms')];
        const name = `${kill} kill, against the other version`;
        figures.push({ group, name, value: value / before, unit: 'times', goal: atMost(goals[kill]), details });
      }
    }
  return figures;
}

export function linkTo(
  { revision }: Bench,
  entry: ProtocolEntry,
  { servers, acts }: Omit<Cluster, 'goalMs'>,
): Promise<string> {
  const { get, leave } = liveCluster(
    `---\nprotocol: ${entry.protocol.id}\nservers: ${servers}\n---\nrun settled`,
    entry,
  );
  for (const button of Array.from({ length: acts / round.length }, () => round).flat()) {
    if (!pressButton(get(), button)) throw new Error(`the button "${button}" can be pressed`);
    get().toEnd();
  }
  leave();
  return linkIn(revision, savedRunOf(get(), { entries: [entry], scenarios: [] }));
}

export async function killTwice(pages: Pages, link: string): Promise<Delays> {
  const page = await pages.page(async () => undefined, link);
  await page.waitForLoadState('networkidle');
  const kill = async (shows: string): Promise<number> => {
    await atRest(page);
    await page.getByTestId('act-kill').focus();
    return delayOfKey(page, 'Enter', shows);
  };
  const first = await kill('[data-life=down]');
  await page.keyboard.press('End');
  const second = await kill('[data-life=down] ~ [data-life=down]');
  await closePage(page);
  return { first, second };
}
