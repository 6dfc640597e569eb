import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { processId, requestId } from '../../../engine/kernel/ids';
import { explanations } from '../explain';
import { played } from './played';

const t = createTranslator('en');
const setup = '---\nprotocol: raft\nservers: 7\nseed: 3\n---\nrun settled\n';

it.each([
  [
    'partition S1 S2 S3 / S4 S5 S6 S7\ncrash S4\nrun 300ms',
    { type: 'process', id: 2 },
    [
      'It needs the votes of a majority.',
      'The cut stops S5, S6, S7 from answering.',
      'S4 died.',
      'A server gives one vote in each term.',
    ],
  ],
  [
    'partition S1 S2 S3 S4 S5 / S6 S7\nS7 set x 1\nS7 set x 2\nrun 100ms',
    { type: 'entry', process: 7, key: '3' },
    [
      'It is not committed, because too few have confirmed it.',
      'It waits behind x = 1, because entries are committed in order.',
      'The cut stops S1, S2, S3, S4, S5 from answering.',
    ],
  ],
  [
    'partition S1 S2 S3 S4 S5 / S6 S7\ncrash S1\nS7 set x 1\nrun 100ms',
    { type: 'entry', process: 7, key: '2' },
    [
      'It is not committed, because too few have confirmed it.',
      'The cut stops S2, S3, S4, S5 from answering.',
      'S1 died.',
    ],
  ],
  [
    'crash leader\nrun until campaigned\nrun until S2 sends Vote',
    { type: 'process', id: 6 },
    [
      'It needs the votes of a majority.',
      'The answers of S2, S3 are still on the way.',
      'No answer from S1, S4, S5 yet.',
      'S7 died.',
    ],
  ],
])('names every server that it has not counted, and the most frequent reason first: %s', (commands, about, answer) => {
  const trace = played(setup + commands);
  const { world } = trace.head;
  const { explainer } = explanations.raft;
  const [question] = explainer.questions(trace, world, about as never);
  const found = question === undefined ? [] : explainer.answer(trace, world, question);
  expect(found.filter(({ isTitle }) => !isTitle).map(({ sentence: { id, values } }) => t(id, values))).toEqual(answer);
});

it.each([
  ['crash leader', 7, ['The server is down.', 'A server that hears no leader for a while asks for votes.']],
  ['', 2, ['S7 leads term 1.', 'No term has two leaders.']],
  [
    'run settled\ncrash leader',
    2,
    ['It has not asked for votes.', 'A server that hears no leader for a while asks for votes.'],
  ],
  [
    'crash S2\nleader set x 1\nrun settled\ncrash leader\nstart S2',
    2,
    ['5 servers have a newer log.', 'No vote for a candidate with an older log.', 'S7 cannot answer.'],
  ],
  ['isolate S2', 2, ['S7 leads term 1.', 'No term has two leaders.']],
])('says why a server does not lead: %s, S%i', (commands, id, answer) => {
  const trace = played(setup + commands);
  const { explainer } = explanations.raft;
  const questions = explainer.questions(trace, trace.head.world, { type: 'process', id: processId(id) });
  const found = questions.flatMap((question) => explainer.answer(trace, trace.head.world, question));
  expect(found.map(({ sentence: { id, values } }) => t(id, values))).toEqual(answer);
});

it.each([
  ['run 20ms', 'It is not committed, because too few have confirmed it.'],
  ['run until leaderElected', 'S7 cannot commit it: a majority has a newer term.'],
])('begins with why a write of a leader that is cut off is not committed: %s', (wait, first) => {
  const trace = played(`${setup}isolate S7\nS7 set x 1\n${wait}`);
  const { explainer } = explanations.raft;
  const questions = explainer.questions(trace, trace.head.world, { type: 'request', id: requestId(0) });
  const [found] = questions.flatMap((question) => explainer.answer(trace, trace.head.world, question));
  expect(found && t(found.sentence)).toBe(first);
});

it.each([
  ['cut S2 -> S1\ncut S3 -> S1', 'The others still hear S1, so they do not ask for votes.'],
  ['cut S1 -> S2\ncut S1 -> S3', 'A server that hears no leader for a while asks for votes.'],
])('says whether the followers will replace a leader that gets no answers: %s', (cuts, reason) => {
  const start = '---\nprotocol: raft\nservers: 3\n---\nrun 1ms\ntimer S1 electionTimeout in 0ms\nrun settled\n';
  const trace = played(`${start}${cuts}\nrun 10ms`);
  const { explainer } = explanations.raft;
  const said = explainer
    .questions(trace, trace.head.world, { type: 'whole' })
    .flatMap((each) => [
      each.asked,
      ...explainer.answer(trace, trace.head.world, each).map(({ sentence }) => sentence),
    ]);
  expect(said.map((each) => t(each))).toEqual([
    'Why is there no leader with a quorum?',
    'S1 is still a leader, but can commit nothing new.',
    reason,
  ]);
});

it.each([
  ['', '', ['answer.olderLog', 'rule.newer-log-wins']],
  ['rules: {newer-log-wins: off}', '', ['answer.notAsked', 'story.because.opening']],
  ['rules: {newer-log-wins: off}\nconfig: {preVote: on}', '', ['answer.olderLog', 'answers.preVoteCompares']],
  ['  S4: {}\n  S5: {}', 'crash S5', ['answer.olderLog', 'rule.newer-log-wins', 'answer.cannotAnswer']],
  ['rules: {one-vote-a-term: off}', 'timer S1 electionTimeout in 0ms\nrun 1ms', ['answer.needsVotes', 'why.ruleIsOff']],
])('explains by the rules in force why S1 does not lead, with %j', (fields, commands, ids) => {
  const disks = 'disks:\n  S1: {log: [1]}\n  S2: {log: [1, 1]}\n  S3: {log: [1, 1]}';
  const servers = fields.includes('S5') ? 5 : 3;
  const trace = played(`---\nprotocol: raft\nservers: ${servers}\n${disks}\n${fields}\n---\nrun 1ms\n${commands}\n`);
  const found = explanations.raft.explainer.answer(trace, trace.head.world, { about: { type: 'process', id: 1 } });
  expect(found.map(({ sentence }) => sentence.id.replace('raft.', ''))).toEqual(expect.arrayContaining(ids));
});
