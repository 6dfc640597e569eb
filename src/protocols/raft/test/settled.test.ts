import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { entryOf } from '../../../engine/contract/entry';
import { createTranslator } from '../../../engine/i18n/translator';
import type { Trace } from '../../../engine/kernel/trace';
import { toArray } from '../../../engine/kernel/vector';
import { isRunning } from '../../../engine/kernel/world';
import { foresee } from '../../../engine/runs/foresee';
import { tell } from '../../../engine/story/telling';
import { raftEntry } from '../entries';
import type { Raft } from '../model/state';
import { played } from './played';

it.each(['leader', 'S1'])('a run settles only after %s has answered a read', (server) => {
  const setup = '---\nprotocol: raft\nservers: 5\n---\nrun settled\n';
  expect(() => played(`${setup}${server} get x\nrun settled\nexpect request 1 ok`)).not.toThrow();
});

it.each([
  'drop ReadIndex S2 -> S1',
  'run until S1 sends ReadIndexReply\ndrop ReadIndexReply S1 -> S2',
  'run until S1 receives ReadIndex\ndrop all AppendEntries',
])('a follower answers a read although messages get lost: %s', (loss) => {
  const setup = '---\nprotocol: raft\nservers: 3\n---\nrun 1ms\ntimer S1 electionTimeout in 0ms\nrun settled\n';
  expect(() => played(`${setup}S2 get x\n${loss}\nrun settled\nexpect request 1 ok`)).not.toThrow();
});

it('a run settles although a missing rule has brought two leaders of one term', () => {
  const path = new URL('../scenarios/raft-without-vote-on-disk.txt', import.meta.url);
  const trace = played(readFileSync(path, 'utf8'));
  expect(foresee(trace as never, entryOf(raftEntry)).steps.length - trace.steps.length).toBeLessThan(50);
});

it('a run goes on after the network heals, if a server with a newer term will replace the leader', () => {
  const split = 'run settled\npartition S1 S2 S3 / S4 S5 S6 S7\ncrash S4\nrun 300ms\nheal\nrun settled';
  const trace = played(`---\nprotocol: raft\nservers: 7\nseed: 3\n---\n${split}`);
  const terms = trace.head.world.processes.filter(isRunning).map(({ disk }) => disk.stable.term);
  expect(new Set(terms).size).toBe(1);
});

const t = createTranslator('en');
const waits = 'story.waits.reason';

it.each([
  ['off', 'crash S3', ['act.crash', 'claim.tooFew']],
  ['off', 'crash leader', ['act.crash', 'claim.tooFew', 'claim.campaigns']],
  ['on', 'crash S3', ['act.crash', 'claim.tooFew', 'claim.stepsDown', 'claim.campaigns']],
])('without a majority, the run goes on until elections have failed (checkQuorum: %s, %s)', (check, act, told) => {
  const setup = `---\nprotocol: raft\nseed: 2\nconfig: {checkQuorum: ${check}}\n---\nrun settled\n`;
  const claims = claimsAfter(`${setup}crash S1 S2\nrun settled\n${act}`);
  expect(claims.slice(-told.length).map(({ says }) => says.id.replace(/^.*story\./, ''))).toEqual(told);
  expect(claims.at(-told.length)?.because).toMatchObject({
    ...{ id: 'raft.story.because.tooFewLeft', values: { up: 2, need: 3 } },
  });
  const last = claims.at(-1);
  if (last?.says.id === 'raft.story.claim.campaigns')
    expect(last).toMatchObject({
      because: { id: waits, values: { missing: 1, cause: 'down' } },
      next: { commands: ['start S1'] },
    });
});

it.each([
  ['off', ['S1 asks for votes in term 2.', 'S1 tries again in term 3.']],
  // A pre-vote needs no new term.
  ['on', ['S1 asks whether the others would vote for it.', 'S5 leads. S1 reaches no majority.']],
])('a run goes on until a server that is cut off has asked for votes (pre-vote: %s)', (preVote, told) => {
  const setup = `---\nprotocol: raft\nconfig: {preVote: ${preVote}}\n---\nrun settled\nleader set x 1\nrun settled`;
  const claims = claimsAfter(`${setup}\nisolate S1`);
  expect(claims.slice(-told.length).map(({ says }) => t(says.id, says.values))).toEqual(told);
  const isAsked = claims.at(-2)?.because?.id === 'raft.story.because.asksInVain';
  expect(isAsked).toBe(preVote === 'on');
});

it('says that a candidate tries again, also if another one has tried since', () => {
  const path = new URL('../scenarios/raft-split-vote.txt', import.meta.url);
  const said = claimsAfter(readFileSync(path, 'utf8')).map(({ says }) => t(says.id, says.values));
  expect(said.filter((each) => /S1 (asks|tries)/.test(each))).toEqual([
    'S1 asks for votes in term 1.',
    'S1 tries again in term 2.',
  ]);
});

it('says why the election of a server that is cut off fails', () => {
  const claims = claimsAfter('---\nprotocol: raft\n---\nrun settled\nisolate S1\nrun until campaigned S1');
  const asks = claims.findLast(({ says }) => says.id === 'raft.story.claim.campaigns');
  expect(asks).toMatchObject({
    says: { values: { name: 'S1' } },
    because: { id: 'story.minority', values: { missing: 2, cause: 'cut' } },
  });
});

function claimsAfter(text: string) {
  const trace = foresee(played(text) as never, entryOf(raftEntry)) as unknown as Trace<Raft>;
  return toArray(tell(trace, raftEntry.story).scenes).map(({ claim }) => claim);
}

it('a run settles although three servers behind a cut keep electing each other', () => {
  const trace = played(
    '---\nprotocol: raft\nservers: 7\n---\nrun settled\npartition S1 S2 S3 / S4 S5 S6 S7\nrun settled',
  );
  expect(Math.max(...trace.head.world.processes.map(({ disk }) => disk.stable.term))).toBeLessThan(6);
});
