import { expect, it } from 'vitest';
import { createTranslator } from '../../../../engine/i18n/translator';
import { performLesson } from '../../../../engine/lessons/perform-lesson';
import { readLesson } from '../../../../engine/lessons/read-lesson';
import { secondsToRead } from '../../../../engine/narration/reading-time';
import { currentTrace } from '../../../../engine/runs/selectors';
import { createPage } from '../../../../state/page/create-page';
import { entry, stillClock } from '../../../../state/player/player-fixture';
import { currentScene, sceneAt, toldRun } from '../../../../state/player/story/told-run';
import { playStretch, progressIn, stretchPlayer } from '../picture/stretch-player';
import { givesAnswerAway } from './gives-answer-away';
import { slideNames } from './slide-names';
import { walkStop } from './stop-walk';

const stage = (head, lines) => `## ${head}\n~~~stage\n${lines.join('\n')}\n~~~\n`;
const text = [
  '---\ntitle: Talk\n---\n',
  stage('watch: One leads.', ['open {servers: 3}', 'run settled']),
  stage('predict: And now?', ['S1 create /a "1"', 'until any receives ACK', 'ask']),
  '- Yes\n- No\n',
  stage('watch: It commits.', ['run settled']),
  stage('watch: By hand.', ['by hand', 'S1 create /b "1"', 'run settled']),
].join('');
const library = { entries: [entry], scenarios: [], questions: [] };
const { stops } = performLesson(readLesson({ file: 'own.md', text }).value, library).value;

function present(stretch = { ...stops[1].stretch }, isSealed = false) {
  const clock = stillClock();
  const player = stretchPlayer(stretch, isSealed, { language: 'en', clock });
  playStretch(player, stretch);
  const walk = walkStop({ page: createPage(player), stretch }, () => false);
  const now = player.getState;
  let wallMs = 0;
  const wait = () => {
    for (; clock.isWaiting(); wallMs += 50) clock.frame(wallMs);
  };
  /** Presses until the stop lets go, and returns what stood after each press. */
  const walkOut = (press) => {
    const seen = [];
    while (walk.takes(press)) {
      wait();
      seen.push({ scene: sceneAt(toldRun(now()), now().step), progress: progressIn(stretch, now()) });
      expect(seen.length).toBeLessThan(80);
    }
    return seen;
  };
  return { ...walk, clock, now, wait, walkOut, stretch };
}

it.each(['next', 'nextChapter'])('%s first completes a stop that plays', (press) => {
  const { takes, now, stretch } = present();
  expect(takes(press)).toBe(true);
  expect(now()).toMatchObject({ isPlaying: false, playhead: stretch.to });
  expect(takes(press)).toBe(false);
});

it.each([false, true])('a clicker rewinds a stop, and walks it by sentence (sealed: %s)', (isSealed) => {
  const { takes, now, walkOut, stretch } = present(undefined, isSealed);
  takes('next');
  takes('previous');
  expect(now().playhead).toBe(stretch.from);
  const seen = walkOut('next');
  expect(seen.length).toBeGreaterThan(2);
  expect(new Set(seen.map(({ scene }) => scene)).size).toBe(seen.at(-1).scene - seen[0].scene + 1);
  expect(seen.at(-1).progress).toBe('arrived');
  expect(walkOut('previous')).toHaveLength(seen.length);
  expect(walkOut('stepForward')).toEqual(seen);
});

it('a press plays a waiting stop, and each sentence stays until it is read', () => {
  const { takes, now, clock, stretch } = present();
  now().stopAt(stretch.from);
  takes('next');
  const frameMs = 50;
  const shownMs = new Map();
  for (let wallMs = 0; clock.isWaiting(); wallMs += frameMs) {
    clock.frame(wallMs);
    shownMs.set(currentScene(now()), (shownMs.get(currentScene(now())) ?? 0) + frameMs);
  }
  expect(now().playhead).toBe(stretch.to);
  const passing = [...shownMs].slice(1, -1);
  expect(passing.length).toBeGreaterThan(2);
  for (const [scene, ms] of passing)
    expect(ms + frameMs).toBeGreaterThanOrEqual(1000 * secondsToRead(scene, createTranslator('en')));
});

it('the list of slides names none that could answer an open question', () => {
  const names = (...seen) => slideNames(stops, seen, 'en', createTranslator('en'));
  const [answer, last] = [
    { stop: 1, isTurned: true },
    { stop: 3, isTurned: false },
  ];
  expect(names()).toEqual(['One leads.', 'Predict: And now?', '…', '…']);
  expect(names(answer).slice(2)).toEqual(['…', '…']);
  expect(names(last).slice(2)).toEqual(['…', 'By hand.']);
  expect(names(answer, last).slice(2)).toEqual(['It commits.', 'By hand.']);
});

it('fast presses do not get past the end of a stop', () => {
  const { takes, now, stretch } = present();
  takes('previous');
  while (takes('next')) expect(now().playhead).toBeLessThanOrEqual(stretch.to);
  expect(now().playhead).toBe(stretch.to);
});

it('a clicker steps through an improvisation, returns to the stop, and finds the act again', () => {
  const { takes, now, walkOut, end, stretch } = present();
  takes('next');
  now().command('crash S3');
  const seen = walkOut('next').map(({ progress }) => progress);
  expect(seen.slice(-4)).toEqual(['own', 'own', 'own', 'arrived']);
  takes('previous');
  expect(now().undoable).toMatchObject([{ what: 'crash S3' }]);
  end();
  const later = present(stretch);
  later.takes('next');
  later.takes('previous');
  expect(later.now().undoable).toMatchObject([{ what: 'crash S3' }]);
});

it('a clicker delivers the messages of a stop by hand, and then gets past it', () => {
  const { takes, now, walkOut } = present({ ...stops[3].stretch });
  walkOut('next');
  takes('previous');
  expect(now().undoable.length).toBeGreaterThan(3);
});

it('a clicker leaves the messages that the author of a stop has left', () => {
  const author = present({ ...stops[3].stretch });
  author.wait();
  author.takes('next');
  const { takes, wait } = present({ ...author.stretch, trace: currentTrace(author.now()), to: author.now().playhead });
  wait();
  expect(takes('next')).toBe(false);
});

it('a stop ends although its last step lies just after its end', () => {
  const { walkOut } = present({ ...stops[1].stretch, to: stops[1].stretch.to - 1 });
  expect(walkOut('next')).toMatchObject([{ progress: 'arrived' }]);
});

it('Space replays only the stop of a question', () => {
  const { make, now, wait, stretch } = present(undefined, true);
  wait();
  make('togglePlay');
  expect(now()).toMatchObject({ isPlaying: true, playhead: stretch.from });
  make('togglePlay');
  expect(now().isPlaying).toBe(false);
});

it('only the headline that answers an open question waits', () => {
  expect(stops.map((_, at) => givesAnswerAway(stops, at))).toEqual([false, false, true, false]);
});
