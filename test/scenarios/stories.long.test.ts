import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import { withoutWorldCache } from '../../src/engine/kernel/world-cache';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { sourceOf } from '../../src/state/player/source-fixture';
import { playerOver } from './sentences';
import { storyText } from './story-text';

const shipped = shippedScenarios().map(({ id, path }) => ({ id, path, home: join(path, '../..') }));

function storyOf(id: string, path: string): string {
  const text = readFileSync(path, 'utf8');
  const { script } = readScript({ file: `${id}.txt`, text }, entries);
  return storyText(playerOver(sourceOf(id, text), script.entry, perform(script)));
}

for (const { id, path, home } of shipped)
  describe(`the story of ${basename(home)}/${id}`, () => {
    // `shipped.test.ts` tells each run with the cache anyway, and compares that story with the same golden.
    it('matches its golden without the cache of worlds', async () => {
      const story = withoutWorldCache(() => storyOf(id, path));
      await expect(story).toMatchFileSnapshot(join(home, 'goldens', 'stories', `${id}.txt`));
    });
  });
