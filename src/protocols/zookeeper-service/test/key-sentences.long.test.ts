import { expect, it } from 'vitest';
import { clusterOf } from '../../../../test/play/cluster';
import { playOf } from '../../../../test/play/random-presses';
import { createTranslator } from '../../../engine/i18n/translator';
import { secondAt } from '../../../engine/story/reading';
import { pressButton } from '../../../state/player/acts/buttons';
import { narrationOf } from '../../../state/player/story/narration-of';
import { checkPlay } from './check-play';

const english = createTranslator('en');

/** What plays after the last of these buttons, and after how many seconds. */
function played(setup, buttons, commands = '') {
  const { getState } = clusterOf(`${setup}; seed: 1`, commands);
  let from = 0;
  for (const id of buttons.split(' ')) {
    pressButton(getState(), id);
    from = getState().playhead;
    getState().toEnd();
  }
  expect(checkPlay(playOf(getState()))).toEqual([]);
  const { keys, reading } = narrationOf(getState()).quick();
  return keys
    .filter(({ at }) => at >= from)
    .map(({ at, claim: { kind, says, because } }) => ({
      kind,
      text: [says, because ?? []]
        .flat()
        .map((each) => english(each))
        .join(' '),
      second: secondAt(reading, at) - secondAt(reading, from),
    }));
}

const textsOf = (lines) => lines.map(({ text }) => text);

const election = [
  'With equal logs, each server switches to the larger id.',
  'S4 won. Before it leads, a majority must join it.',
  'A majority has promised epoch 2.',
  'S4 leads epoch 2.',
];

it.each([
  ['kill', 'serves', 16, ['S5 dies.', 'At first, each server votes for itself.', ...election]],
  ['write', 'committed', 5, ['A client asks S5: create /a', 'Write 1.1 is committed. A crash cannot undo it.']],
  [
    'kill restore',
    'follows',
    10,
    [
      'S5 restarts, and asks the others who leads.',
      'S5 joins S4, and gets a snapshot of its data.',
      'S5 follows S4. Its larger id does not matter now.',
    ],
  ],
])('after %s, five servers reach "%s" within %i seconds', (buttons, outcome, most, texts) => {
  const lines = played('servers: 5', buttons);
  expect(textsOf(lines)).toEqual(texts);
  expect(lines.find(({ kind }) => kind === outcome).second).toBeLessThan(most);
});

it('a split has a new leader within 25 seconds, and tells what happens to the old one', () => {
  const lines = played('servers: 5', 'split');
  expect(textsOf(lines)).toEqual(
    expect.arrayContaining([
      'S5 still thinks it leads, but can commit nothing new.',
      'S5 has lost its majority, and steps down.',
    ]),
  );
  expect(lines.find(({ kind }) => kind === 'serves').second).toBeLessThan(25);
});

it.each([
  ['servers: 3; observers: 1', '', 'With equal logs, each server switches to the larger id.'],
  ['servers: 3; config: {variant: paper}', '', 'Here, each server switches to the larger id.'],
  [
    'servers: 3',
    'crash S2; S3 create /a; run settled; start S2',
    'Each server switches to the vote with the newest log.',
  ],
  [
    'servers: 3',
    'S3 create /a; run settled; crash S3; run settled; wipe S3; start S3; run settled',
    'The largest zxid wins, even 2.0, which is no write.',
  ],
  ['servers: 3', 'S3 create /a', 'S3 dies, and leaves a write unanswered.'],
  ['servers: 3; clients: {A: {}}', '', 'A has lost its connection, but not its session.'],
  ['servers: 5; clients: {C1: {start: later, shuffle: off}}', 'start C1; run settled', election[0]],
])('with %s and "%s", the death of the leader leads to: %s', (setup, commands, text) => {
  expect(textsOf(played(setup, 'kill', commands))).toContain(text);
});
