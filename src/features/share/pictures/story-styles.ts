import { sceneries } from '../../../ui/stage/scenery';

const storySheets = import.meta.glob<string>(
  [
    '../../../ui/story.css',
    '../../../ui/stage/stage.css',
    '../../../ui/stage/cards.css',
    '../../../ui/views/time/time.css',
    '../../../ui/views/states/states.css',
    '../../../ui/views/algorithm/algorithm.css',
  ],
  { query: '?raw', import: 'default', eager: true },
);

/** The style sheets of all that a picture can have, as one text. */
export async function loadStoryStyles(): Promise<string> {
  const ofSceneries = await Promise.all([...sceneries.values()].map((scenery) => scenery.loadStyles()));
  return [...Object.values(storySheets), ...ofSceneries].join('\n');
}
