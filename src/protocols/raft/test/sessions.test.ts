import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { toArray } from '../../../engine/kernel/vector';
import { tell } from '../../../engine/story/telling';
import { explanations } from '../explain';
import { dialect } from '../explain/dialect/dialect';
import { story } from '../explain/story/story';
import { played } from './played';

const setup = '---\nprotocol: raft\nservers: 3\n---\nrun 1ms\ntimer S1 electionTimeout in 0ms\nrun settled\n';
const ask = (...requests: readonly string[]): string => requests.map((each) => `S1 ${each}\nrun settled\n`).join('');

describe('a client with a session', () => {
  it('is forgotten by all servers at once, when others have used their sessions since', () => {
    const full = setup.replace('servers: 3', 'servers: 3\nconfig: {sessions: 2}');
    const opened = ask('session', 'session', 'increment x as C1 1', 'session');
    // C2 has opened its session before C1 was last heard.
    played(`${full}${opened}${ask('increment x as C1 2', 'increment x as C2 1')}
expect request 5 ok
expect request 6 error SESSIONEXPIRED
expect S1 value x 2
expect S3 value x 2
expect invariants hold`);
  });

  it('gets a new name, even if the servers have forgotten the old one', () => {
    const full = setup.replace('servers: 3', 'servers: 3\nconfig: {sessions: 1}');
    const { requests } = played(`${full}${ask('session', 'session')}`).head.world;
    const answers = toArray(requests).map(({ outcome }) => outcome?.type === 'answered' && outcome.result.value);
    expect(answers).toEqual(['C1', 'C2']);
  });

  it('hears the first answer again after a snapshot has replaced the log of another server', () => {
    const compacting = setup.replace('servers: 3', 'servers: 3\nconfig: {snapshotAfter: 2}');
    played(`${compacting}crash S3
${ask('session', 'increment x as C1 1', 'set y 1')}start S3
run until snapshotInstalled S3
run settled
crash S1
timer S3 electionTimeout in 0ms
run until S3 leader
S3 increment x as C1 1
run settled
expect S3 value x 1
expect invariants hold`);
  });
});

it.each([
  [['session', 'C1'], 1, 'scenario.endOfLine'],
  [['increment'], 1, 'scenario.requestLike increment x'],
  [['increment', 'x', 'by', '2'], 2, 'scenario.word as'],
  [['increment', 'x', 'as'], 3, 'raft.scenario.client'],
  [['increment', 'x', 'as', 'S1', '1'], 3, 'raft.scenario.client'],
  [['set', 'x', '1', 'as', 'C1'], 5, 'scenario.numberIn 1..999999'],
  [['set', 'x', '1', 'as', 'C1', '0'], 5, 'scenario.numberIn 1..999999'],
  [['set', 'x', '1', 'as', 'C1', '1', '2'], 6, 'scenario.endOfLine'],
  [['get', 'x', 'as', 'C1', '1'], 2, 'scenario.endOfLine'],
])('says what is wrong in "%s"', (words, word, expected) => {
  expect(dialect.readRequest(words)).toEqual({ ok: false, word, expected });
});

const t = createTranslator('en');

it.each([
  [
    ['session', 'increment x as C1 1', 'increment x as C1 1'],
    ['S1 only repeats its answer to command 1 of C1.', 'The server has executed this command before.'],
  ],
  [
    ['session', 'set x 1 as C2 1'],
    ['S1 refuses command 1 of C2.', 'A server refuses a command if it no longer knows whether it has executed it.'],
  ],
  [['session', 'increment x as C1 1'], []],
])('says why a command was not executed: %s', (requests, answer) => {
  const trace = played(`${setup}${ask(...requests)}`);
  const { explainer } = explanations.raft;
  const about = { type: 'request', id: toArray(trace.head.world.requests).at(-1)?.id } as never;
  const questions = explainer.questions(trace, trace.head.world, about);
  const found = questions.flatMap((question) => explainer.answer(trace, trace.head.world, question));
  expect(found.map(({ sentence: { id, values } }) => t(id, values))).toEqual(answer);
});

it.each([
  [
    ['session', 'increment x as C1 2', 'increment x as C1 1'],
    'C1 has sent a later command, so S1 no longer knows if it executed this one.',
  ],
  [['increment x as C1 1'], 'It has no session of C1. The command could be one that it has executed.'],
])('says why a session has expired: %s', (requests, because) => {
  const said = toArray(tell(played(`${setup}${ask(...requests)}`), story).scenes).at(-1)?.claim;
  expect(said?.says.id).toBe('raft.story.claim.expired');
  expect(said?.because && t(said.because.id, said.because.values)).toBe(because);
});
