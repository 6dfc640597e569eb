import { expect, it } from 'vitest';
import { keyScenes, keySentencesOf, restingScene } from './key-scenes';

const text = (id, more = {}) => ({ id, values: {}, ...more });
const claim = (kind, more = {}) => ({ kind, says: text(kind), because: text('why'), tone: 'plain', actor: 1, ...more });
const surprise = { because: text('lost', { isUnusual: true }) };
const keysOf = (table, claims) =>
  keyScenes(
    claims.map((claim, step) => ({ step, at: step, claim })),
    table,
  );
const won = { covers: ['vote'], says: () => text('short') };

it.each([
  ['covers the kinds that it lists', {}, [claim('won'), claim('vote'), claim('vote')], 'short'],
  [
    'covers nothing after another sentence',
    {},
    [claim('won'), claim('note'), claim('vote')],
    'short, note why, vote why',
  ],
  ['covers no surprise', {}, [claim('won'), claim('vote', surprise)], 'short, vote lost'],
  ['can cover a repeated surprise', { coversUnusual: () => true }, [claim('won'), claim('vote', surprise)], 'short'],
  [
    'covers no alarm',
    { coversUnusual: () => true },
    [claim('won'), claim('vote', { tone: 'broken' })],
    'short, vote why',
  ],
  [
    'covers only what is related',
    { isRelated: (a, b) => a.actor === b.actor },
    [claim('won'), claim('vote'), claim('vote', { actor: 2 })],
    'short, vote why',
  ],
  ['stays whole with a surprise', {}, [claim('won', surprise), claim('vote')], 'won lost, vote why'],
  [
    'can name a surprise in one line',
    { saysUnusual: () => text('odd') },
    [claim('won', surprise), claim('vote')],
    'odd',
  ],
  ['stays whole as an alarm', { saysUnusual: () => text('odd') }, [claim('won', { tone: 'broken' })], 'won why'],
])('a key sentence %s', (_, more, claims, expected) => {
  const said = keysOf({ won: { ...won, ...more } }, claims).map(({ claim }) =>
    [claim.says.id, claim.because?.id].join(' ').trim(),
  );
  expect(said.join(', ')).toBe(expected);
});

it('a story rests on its outcome, or else on its last scene', () => {
  const restsOn = (row) => restingScene(keysOf({ won: row }, [claim('won'), claim('vote')])[0]).claim;
  expect([restsOn({ ...won, isOutcome: true }), restsOn(won)]).toEqual([claim('won'), claim('vote')]);
});

it('leaves nothing out if a rule is off', () => {
  const tableWith = (rulesOff) => keySentencesOf({ keySentences: () => ({ won }) }, { rulesOff });
  expect([tableWith([]), tableWith(['quorum'])]).toEqual([{ won }, {}]);
});
