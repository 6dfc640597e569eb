import { entries } from '../../src/cli/entries';
import { createTranslator } from '../../src/engine/i18n/translator';
import { begin } from '../../src/engine/kernel/run';
import { noWishes } from '../../src/ui/views/znodes/fold';
import { layoutOfRows, outlineOf, rowsInSight } from '../../src/ui/views/znodes/layout';
import { atMost, detail, type Figure } from '../figures';
import { stopwatch } from '../stopwatch';
import type { Bench } from './context';

const room = { width: 880, height: 260, textSize: 20 };
const [places, passes] = [200, 5];

/** What it costs to scroll through an unfolded tree of znodes. */
export async function treeFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say('tree');
  const [small, large] = [await scroll(100), await scroll(10_000)];
  const group = 'an unfolded tree of 10,000 znodes, compared with 100';
  return [
    {
      group,
      name: 'rows that are drawn',
      value: large.rows / small.rows,
      unit: 'times',
      goal: atMost(1.1),
      details: [detail('rows', large.rows)],
    },
    {
      group,
      name: 'laying out after a scroll',
      value: large.ms / small.ms,
      unit: 'times',
      goal: atMost(2),
      details: [detail('large', large.ms, 'ms')],
    },
  ];
}

async function scroll(children: number): Promise<{ readonly rows: number; readonly ms: number }> {
  const entry = entries.find(({ protocol }) => protocol.id === 'zookeeper-service');
  const setup = entry?.dialect.readSetup({ servers: 3, clients: 1, znodes: { '/many': { children } } });
  if (!entry?.znodes || !setup?.ok) throw new Error('ZooKeeper can begin with a tree');
  const { world } = begin(entry.protocol, setup.value).head;
  const tree = (await entry.znodes()).treeOf({ world, before: world });
  const outline = outlineOf(tree, room, { ...noWishes, opened: new Set(['/many']) });
  if (outline.rows.length < children) throw new Error('every znode has a row');
  const t = createTranslator('en');
  let rows = 0;
  const times = Array.from({ length: passes }, () => {
    const lap = stopwatch();
    for (let place = 0; place < places; place++) {
      const sight = { scrollTop: (place / places) * children * outline.pitch * outline.scale, height: room.height };
      rows = Math.max(rows, layoutOfRows(tree, outline, rowsInSight(outline, sight, []), t).rows.length);
    }
    return lap().ownMs / places;
  });
  return { rows, ms: Math.min(...times) };
}
