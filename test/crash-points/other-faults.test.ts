import { expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { panelContent } from '../../src/ui/band/crash-points/panel-content';
import { crashSheetOf, idleCluster } from './clusters';

it.each([
  ['raft', 'crash'],
  ['raft', 'isolate'],
  ['zookeeper', 'crash'],
  ['multi', 'crash'],
])('computes the act that the table of %s names, after a follower has met “%s”', async (kind, fault) => {
  for (const seed of [1, 2, 3, 4]) {
    const { victim } = await crashSheetOf(idleCluster(kind, { seed }).getState());
    const commands = `${fault} ${victim === 'S2' ? 'S1' : 'S2'}; run 50ms`;
    const sheet = await crashSheetOf(idleCluster(kind, { seed, commands }).getState());
    const { labels, points } = panelContent(sheet, true, createTranslator('en'));
    // The other follower needs the vote of the old leader, which alone has the write.
    expect(`${labels.after}: ${points[0].outcome.after.text}`).toBe(`After ${victim} restarts: took effect`);
  }
});
