import { expect } from 'vitest';
import { createTranslator } from '../../../src/engine/i18n/translator';
import { headlineScene } from '../../../src/state/player/story/played-run';
import { clusterOf } from '../cluster';
import { measured } from './measure';
import { falseSentences, toldSentences } from './told-sentences';
import { winners } from './winners';

/** Both lines of the last screen, after the judges have accepted them and they have been found short enough. */
function judgedScreen(state) {
  expect(falseSentences(toldSentences(state), { ...measured, ...winners })).toEqual([]);
  const { says, because } = headlineScene(state).claim;
  const [english, chinese] = ['en', 'zh-CN'].map((language) =>
    [says, because ?? ''].map((each) => createTranslator(language)(each)),
  );
  expect(english[1].length).toBeLessThanOrEqual(85);
  expect(chinese[1].replace(/[\u3000-\uffff]/g, '..').length).toBeLessThanOrEqual(85);
  return english.join(' | ');
}

/** The last screen after a script and then the commands of a user. Semicolons separate the lines. */
export function lastScreen(setup, script, commands) {
  const { getState } = clusterOf(setup, script);
  for (const command of commands.split('; ')) {
    expect(getState().command(command), command).toBe(true);
    getState().toEnd();
  }
  return judgedScreen(getState());
}
