import { expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { panelContent } from '../../src/ui/band/crash-points/panel-content';
import { crashSheetOf, idleCluster } from './clusters';

it.each([
  ['raft', 'crash S2', 'After S1 restarts: took effect'],
  ['raft', 'isolate S2', 'After S1 restarts: took effect'],
  ['zookeeper', 'crash S1', 'After S3 restarts: took effect'],
  ['multi', 'crash S2', 'After S1 restarts: took effect'],
])('computes the act that the table of %s names, after %s', async (kind, fault, expected) => {
  const sheet = await crashSheetOf(idleCluster(kind, { commands: `${fault}; run 100ms` }).getState());
  const { labels, points } = panelContent(sheet, true, createTranslator('en'));
  expect(`${labels.after}: ${points[0].outcome.after.text}`).toBe(expected);
});
