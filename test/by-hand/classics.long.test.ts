import { describe, expect, it } from 'vitest';
import { waitingMessages } from '../../src/engine/kernel/by-hand';
import { currentTrace, worldAtPlayhead } from '../../src/engine/runs/selectors';
import { broadcastOf } from '../../src/engine/story/broadcast';
import { nextQuestion } from '../../src/state/page/what-next';
import { deliverOldest } from '../../src/state/player/run/by-hand';
import { currentScene } from '../../src/state/player/story/told-run';
import { expectEveryFormat, whiteboard } from './whiteboard';

const timeOut = (name) => `timer ${name} electionTimeout in 0ms`;
const roundTrip = (name) => [`deliver all ${name} ->`, `deliver all -> ${name}`];
const elect = (name) => [timeOut(name), ...roundTrip(name), `expect leader ${name}`];
const waitingIn = (state) => waitingMessages(worldAtPlayhead(state));

it('plays figure 8 of the Raft paper', async () => {
  const disks = [1, 2, 3, 4, 5].map((n) => `S${n}: {term: 1, log: [1]}`).join(', ');
  const { state, choose, deliverAll } = whiteboard(`protocol: raft\nservers: 5\nconfig: {batch: 1}\ndisks: {${disks}}`);
  const fall = (name) => [`drop all ${name} ->`, `crash ${name}`];
  // Its first term after the restart is already taken.
  const comeBack = (name) => [`start ${name}`, timeOut(name), `drop all ${name} ->`, ...elect(name)];
  choose(...elect('S1'), 'deliver S1 -> S2', 'expect S2 log 1 2', 'expect S3 log 1');
  choose(...fall('S1'), ...elect('S5'), 'expect S5 log 1 3');
  choose(...fall('S5'), ...comeBack('S1'), 'deliver S1 -> S3', 'deliver S3 -> S1', 'deliver S1 -> S3');
  choose('expect S1 log 1 2 4', 'expect S2 log 1 2', 'expect S3 log 1 2', 'expect S4 log 1');
  choose(...fall('S1'), ...comeBack('S5'));
  deliverAll();
  choose('expect S2 log 1 3 5', 'expect S3 log 1 3 5', 'expect invariants hold');
  await expectEveryFormat(state());
});

describe('Paxos', () => {
  const proposal = (state, name, ...answers) => {
    const world = worldAtPlayhead(state);
    const proposer = world.processes[world.setup.processes.findIndex((each) => each.name === name)];
    return state.entry.story.verb(proposer, world).form.commands(answers);
  };

  it('lets two proposers keep outbidding each other', async () => {
    const { state, choose } = whiteboard('protocol: paxos\nproposers: 2');
    choose(...proposal(state(), 'P1', 'x', ''), ...roundTrip('P1'));
    for (const ballot of [4, 7, 10, 21]) {
      const [name, value, rival] = ballot % 2 === 0 ? ['P2', 'y', 'P1'] : ['P1', 'x', 'P2'];
      choose(...proposal(state(), name, value, String(ballot)), ...roundTrip(name), ...roundTrip(rival));
      choose(`expect A1 promised ${ballot}`, `expect ${name} proposing`, `expect ${rival} waiting`);
    }
    choose('expect chosen nothing');
    await expectEveryFormat(state());
  });

  it('never takes the ballot of another proposer, or one that it has used', () => {
    const { state, choose } = whiteboard('protocol: paxos\nproposers: 2');
    choose('P1 propose x ballot 4', 'expect P1 ballot 5');
    choose(...proposal(state(), 'P1', 'x', '5'), 'expect P1 ballot 7');
    expect(['0', '1.5', '', '3 4'].filter((ballot) => state().command(`P1 propose x ballot ${ballot}`))).toEqual([]);
  });

  it('makes a follower of Multi-Paxos lead in the ballot', () => {
    const { state, choose, deliverAll } = whiteboard('protocol: multi-paxos\nservers: 3');
    choose(...proposal(state(), 'S2', 'x', '8'));
    expect(waitingIn(state()).map(({ parcel }) => parcel.message.ballot)).toEqual([8, 8]);
    deliverAll();
    choose('expect leader S2', 'expect slot 1 x');
  });

  it('keeps a message that waited before a crash, and loses a later one', () => {
    const { choose } = whiteboard('protocol: paxos\nproposers: 2');
    choose('P1 propose x', 'crash A1', 'P2 propose y', 'start A1', 'deliver all -> A1', 'expect A1 promised 1');
  });
});

describe('the page', () => {
  it('starts the servers that the scenario would start, and adds nothing to the story', async () => {
    const { state, choose, deliverAll } = whiteboard('servers: 3\nstart: none', 'start S1 S2\nrun settled');
    choose('expect S1 up', 'expect S3 down');
    deliverAll();
    choose('timer S2 finalize in 0ms', 'timer S1 finalize in 0ms');
    deliverAll();
    choose('expect leader S2');
    expect([currentTrace(state()).head.world.requests.length, nextQuestion(state())]).toEqual([0, null]);
    await expectEveryFormat(state());
  });

  it('delivers a broadcast as one change, and goes on when the user lets go', () => {
    const { state, choose } = whiteboard('protocol: two-phase-commit');
    choose('C transfer 10 from P1');
    const before = waitingIn(state());
    const all = broadcastOf(before[1], worldAtPlayhead(state()), state().entry.story);
    state().act(all.map(({ id }) => ({ type: 'deliverNow', message: id })));
    expect(waitingIn(state()).map(({ to }) => to)).toEqual(Array(3).fill(before[0].from));
    state().undo();
    expect(waitingIn(state())).toEqual(before);
    state().actByKey('byHand');
    state().toEnd();
    choose('expect P3 committed');
  });

  it('tells a choice that brings no news as a choice', () => {
    const { state, choose } = whiteboard('protocol: paxos');
    choose('P1 propose x', 'deliver P1 -> A2');
    expect(currentScene(state()).claim.says).toEqual({
      id: 'story.byHand.delivers',
      values: { what: 'Prepare 1', name: 'P1', to: 'A2', count: 1 },
    });
  });

  it('refuses a cluster that is too large', () => {
    expect(whiteboard('servers: 16').state().notice.id).toBe('refused.tooManyByHand');
  });

  it('tells two broadcasts apart, and makes no choice in the past', () => {
    const { state, choose } = whiteboard('protocol: raft\nservers: 3');
    choose(timeOut('S1'));
    const { step } = state();
    choose(timeOut('S1'));
    const waiting = waitingIn(state());
    expect(broadcastOf(waiting[3], worldAtPlayhead(state()), state().entry.story)).toEqual(waiting.slice(2));
    state().seekStep(step);
    expect(deliverOldest(state())).toBe(false);
  });
});

describe('the alarm names the assumption that an early timer breaks', () => {
  const reasonIn = (state) => currentScene(state).claim.because.id;

  it('in 3PC', () => {
    const { state, choose } = whiteboard('protocol: three-phase-commit\nconfig: {variant: book}');
    choose('C transfer 10 from P1', ...roundTrip('C'), 'deliver C -> P1');
    choose('timer P1 decision in 0ms', 'timer P2 decision in 0ms');
    expect(reasonIn(state())).toMatch(/broken\.byHand$/);
  });

  it('with a lease', () => {
    const { state, choose, deliverAll } = whiteboard(
      'protocol: raft\nservers: 3\nconfig: {reads: lease, checkQuorum: on}',
    );
    const promiseEnds = 'timer S3 leaderSilent in 0ms';
    for (const line of [
      timeOut('S1'),
      'S1 set x 1',
      'timer S1 heartbeat in 0ms',
      'isolate S1',
      promiseEnds,
      timeOut('S2'),
      'S2 set x 2',
      'S1 get x',
    ]) {
      choose(line);
      deliverAll();
    }
    expect(reasonIn(state())).toMatch(/old\.byHand$/);
  });
});
