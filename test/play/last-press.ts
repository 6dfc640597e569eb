import { createTranslator } from '../../src/engine/i18n/translator';
import { restingScene } from '../../src/engine/narration/key-scenes';
import { secondAt } from '../../src/engine/story/reading';
import { type ButtonId, pressButton } from '../../src/state/player/acts/buttons';
import { narrationOf } from '../../src/state/player/story/narration-of';
import { clusterOf } from './cluster';

const [english, chinese] = [createTranslator('en'), createTranslator('zh-CN')];

/** Presses each button at rest, where `crash` is Kill on the leader's card. Returns what playing tells after the last one, and the seconds until its last sentence. */
export function afterLastPress(setup: string, buttons: string) {
  const { getState } = clusterOf(setup);
  let from = 0;
  for (const id of buttons.split(' ')) {
    if (id === 'crash') getState().command('crash leader');
    else pressButton(getState(), id as ButtonId);
    from = getState().playhead;
    getState().toEnd();
  }
  const { keys, reading } = narrationOf(getState()).quick();
  const claims = keys.filter(({ at }) => at >= from).map(({ claim }) => claim);
  return {
    said: claims.map(({ says, because }) => english(says) + (because ? ` ${english(because)}` : '')),
    tooLong: claims.filter(({ says }) => english(says).length > 56 || chinese(says).length > 22),
    seconds: secondAt(reading, keys.at(-1).at) - secondAt(reading, from),
    restsOn: restingScene(keys.at(-1)).claim.kind,
  };
}
