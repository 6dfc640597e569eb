const storySheets = import.meta.glob<string>(
  [
    '../../../ui/layout/story.css',
    '../../../ui/stage/stage.css',
    '../../../ui/stage/cards.css',
    '../../../ui/views/time/time.css',
    '../../../ui/views/states/states.css',
    '../../../ui/views/algorithm/algorithm.css',
  ],
  { query: '?raw', import: 'default', eager: true },
);

/** The style sheets of all that a picture can have, as one text. */
export const storyStyles: string = Object.values(storySheets).join('\n');
