import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { toArray } from '../../../../kernel/vector';
import { perform } from '../../../../scenario/play';
import { tell } from '../../../../story/telling';
import { scriptOf } from '../../../shared/test/script';
import { zookeeperEntry } from '../../entries';
import { firstStory } from '../../explain/story/first-story';
import { story } from '../../explain/story/story';
import { zookeeper } from '../../index';

it('the first run has the same sentences before and after the rest of the story has loaded', () => {
  const text = readFileSync(new URL(`../../scenarios/${zookeeper.firstScenario}.txt`, import.meta.url), 'utf8');
  const [early, late] = [firstStory, story].map((each) =>
    toArray(tell(perform(scriptOf(text, [zookeeperEntry])).trace, each).scenes),
  );
  expect(early).toEqual(late);
});
