import { describe, expect, it } from 'vitest';
import { performanceOf } from '../../../../test/scenarios/entry';
import { processId } from '../../../engine/kernel/ids';
import { toArray } from '../../../engine/kernel/vector';
import { tell } from '../../../engine/story/telling';
import { explainer } from '../explain/explainer';
import { story } from '../explain/story/story';
import { earlyVotesIn } from './properties/early-votes';
import { toldRun } from './story/told-run';

/** S3 leads, and all servers have 1.1. */
const performed = (front: string, commands: string) =>
  performanceOf(
    [
      ...['---', 'servers: 3', 'timing: {latency: 5ms, disk: 2ms}', front, '---'],
      ...['run settled', 'S3 create /a', 'run settled', ...commands.split(' | ')],
    ].join('\n'),
  );

const proposed = 'cut S3 S2 | S3 create /b | run until S1 receives PROPOSAL';
const leaderCrashes = `slow disk S1 1000x | ${proposed} | crash S3 | run 100ms`;

const departures = [
  ['a follower whose leader crashes', '', 'S1', 'following', leaderCrashes],
  [
    'a follower whose leader falls silent',
    '',
    'S1',
    'following',
    `slow disk S1 10000x | ${proposed} | die S3 | run 11s`,
  ],
  [
    'an observer',
    'observers: 1',
    'S4',
    'observing',
    'slow disk S4 1000x | S3 create /b | run until S4 receives INFORM | crash S3 | run 100ms',
  ],
  [
    'a leader without a quorum',
    '',
    'S3',
    'leading',
    'slow disk S3 10000x | crash S1 S2 | S3 create /b | run 3s | expect no leader',
  ],
];

describe.each(departures)('%s', (_, front, name, state, commands) => {
  const waits = `${commands} | expect ${name} ${state} | expect ${name} round 1 | ${name} get /a | expect request 3 unknown`;
  const looks = `run ${state === 'leading' ? 'quorumLost' : 'leaderLost'} ${name} | expect ${name} looking | expect ${name} last zxid 1.2`;

  it('keeps its state, refuses clients, and votes only once its disk has finished', () => {
    const { trace, refused, unreached, failedExpectations } = performed(front, `${waits} | ${looks}`);
    expect([refused, unreached, failedExpectations, earlyVotesIn(trace)]).toEqual([null, null, [], []]);
    expect(toldRun(trace).problems).toEqual([]);
  });

  it.each(['rules: {disk-before-vote: off}', 'revision: 2'])('votes at once with %s', (without) =>
    expect(earlyVotesIn(performed(`${front}\n${without}`, commands).trace)).toEqual([name]),
  );
});

describe('a follower that waits for its disk', () => {
  it('still names its old leader to a server that looks for one', () => {
    const { trace } = performed('', `${leaderCrashes} | restart S2 | run 100ms`);
    const { outOfElection } = trace.head.world.processes[1].state.context.election;
    expect(outOfElection).toMatchObject({ 1: { state: 'FOLLOWING', leader: 3 } });
  });

  it('loses the write in a crash, and no server has heard of it', () => {
    const after = 'crash S1 | slow disk S1 1x | start S1 | run settled | expect leader S2 | expect S1 log 1.1';
    const { failedExpectations, brokenInvariants } = performed('', `${leaderCrashes} | restart S2 | ${after}`);
    expect([failedExpectations, brokenInvariants]).toEqual([[], []]);
  });

  it('is what the story and “Why?” name as the reason for the delay', () => {
    const { trace } = performed('', `${leaderCrashes} | restart S2 | run 100ms`);
    const { world } = trace.head;
    expect(toArray(tell(trace, story).scenes).map(({ claim }) => claim.says)).toContainEqual({
      id: 'zookeeper.story.claim.awaitsDisk',
      values: { name: 'S1', kind: 'vote' },
    });
    const answerAbout = (id) => {
      const [question] = explainer.questions(trace, world, { type: 'process', id: processId(id) });
      return explainer.answer(trace, world, question).map(({ sentence }) => sentence.id);
    };
    for (const id of [1, 2]) expect(answerAbout(id)).toContain('zookeeper.question.awaitsDisk');
  });
});

it('ZOOKEEPER-4712 returns only if the rule is off: a follower has a write that its vote did not report', () => {
  const brokenWith = (front) => performed(front, `${leaderCrashes} | restart S2 | run 10s`).brokenInvariants;
  expect(brokenWith('rules: {disk-before-vote: off}')).toContain('process-consistency');
  expect(brokenWith('')).toEqual([]);
});
