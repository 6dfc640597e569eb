import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { saidIn } from './said';

/** The run rests after each command. */
const byHand = (setup, commands) =>
  saidIn(setup, `run settled; by hand; ${commands}; `.replaceAll('; ', '\nrun settled\n')).claims;
const copiesIn = (claims) => claims.filter(({ kind }) => kind === 'copy').map(({ because }) => because.values);

const prepared = 'P1 propose x; deliver all Prepare; duplicate Promise A1 -> P1';
const twice = (link) => `deliver ${link}; deliver ${link}`;

it('a duplicate is not said to arrive, because both copies can get lost', () => {
  const said = byHand('protocol: paxos', `${prepared}; drop all Promise A1 -> P1`);
  const { says } = said.find(({ kind }) => kind === 'act.duplicate');
  expect(createTranslator('en')(says)).toBe('A message from A1 to P1 is duplicated.');
  expect(copiesIn(said)).toEqual([]);
});

it.each([
  ['protocol: paxos', `${prepared}; ${twice('A1 -> P1')}; deliver A2 -> P1`, { from: 'A1', have: 1, need: 2 }],
  [
    'protocol: raft\nservers: 5',
    `crash leader; timer S2 electionTimeout in 0ms; deliver RequestVote S2 -> S3; duplicate Vote S3 -> S2; ${twice('Vote S3 -> S2')}`,
    { from: 'S3', have: 2, need: 3 },
  ],
  // The copy of a question gets its own answer.
  [
    'protocol: raft\nservers: 5',
    `crash leader; timer S2 electionTimeout in 0ms; duplicate RequestVote S2 -> S3; ${twice('RequestVote S2 -> S3')}; ${twice('Vote S3 -> S2')}`,
    { from: 'S3', have: 2, need: 3 },
  ],
])('a copy counts once in %j, after %s', (setup, commands, count) =>
  expect(copiesIn(byHand(setup, commands))).toMatchObject([count]),
);

it('a copy is no news once the quorum is complete', () =>
  expect(copiesIn(byHand('protocol: paxos', `${prepared}; deliver A2 -> P1; ${twice('A1 -> P1')}`))).toEqual([]));
