import { expect, it } from 'vitest';
import { allPoints } from '../../src/engine/contract/crash-point';
import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { loadCrashTable } from '../../src/engine/runs/crash-points/list';
import { search } from '../../src/features/search/model/search';
import { library, shippedIndex } from '../../src/features/search/model/shipped-fixture';

// The service has the points of ZooKeeper.
const entries = library.entries.filter(
  ({ crashPoints, protocol }) => crashPoints && protocol.id !== 'zookeeper-service',
);

it.each(languages)('the search finds each crash point by its name in %s', async (language) => {
  expect(entries.length).toBeGreaterThan(5);
  for (const entry of entries)
    for (const { id, name } of allPoints(await loadCrashTable(entry))) {
      // Up to three protocols and a question share a name.
      const first = search(shippedIndex('en'), createTranslator(language)(name)).slice(0, 4);
      expect(first.map((result) => result.id)).toContain(`overview-crash-${entry.protocol.id}-${id}`);
    }
});

it('the search finds a point of a follower by a description', () => {
  const found = search(shippedIndex('en'), 'follower crashes after it stored an entry but before it answered');
  expect(found.slice(0, 5).map((result) => result.id)).toContain('overview-crash-raft-follower-saved');
});
