import { readFileSync } from 'node:fs';
import { renderToStaticMarkup } from 'react-dom/server';
import { createTranslator } from '../../../engine/i18n/translator';
import { currentTrace } from '../../../engine/runs/selectors';
import type { PlayerStore } from '../../../state/player/contract';
import { toldRun } from '../../../state/player/story/told-run';
import type { Easel } from './easel';
import type { HandoutInput } from './handout';

const storyFolder = new URL('../../../ui/', import.meta.url);

/** Tests have no browser. So React renders to text, and the style sheets are read as files. */
export const easel: Easel = {
  render: renderToStaticMarkup,
  storyStyles: [
    'layout/story.css',
    'stage/stage.css',
    'stage/cards.css',
    'views/time/time.css',
    'views/states/states.css',
    'views/algorithm/algorithm.css',
  ]
    .map((file) => readFileSync(new URL(file, storyFolder), 'utf8'))
    .join('\n'),
};

/** The whole run of a player. */
export function handoutInput(player: PlayerStore): HandoutInput {
  const state = player.getState();
  const trace = currentTrace(state);
  const range = { from: 0, to: trace.steps.length - 1 };
  const { entry, language } = state;
  return {
    ...{
      run: toldRun(state),
      trace,
      entry,
      range,
      title: 'A <run>',
      summary: 'Three servers.',
      link: null,
      typed: null,
      others: [],
      font: null,
    },
    ...{ language, t: createTranslator(language) },
  };
}
