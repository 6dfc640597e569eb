import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { intervene } from '../../src/engine/kernel/run';
import { last, toArray } from '../../src/engine/kernel/vector';
import { isRunning, nameIn } from '../../src/engine/kernel/world';
import { runLine } from '../../src/engine/runs/command-line';
import { commandText } from '../../src/engine/runs/command-text';
import { currentTrace, runUpTo } from '../../src/engine/runs/selectors';
import { newServerIn } from '../../src/state/page/change-members';
import { toldRun } from '../../src/state/player/story/told-run';
import { verbsFor } from '../../src/ui/actions/menu/acts';
import { peerItems } from '../../src/ui/actions/menu/process-items';
import { processOffers } from '../../src/ui/actions/menu/process-offers';
import { clusterOf } from './cluster';

const raft = 'protocol: raft; servers: 3';
const paxos = 'protocol: paxos; proposers: 2; acceptors: 3; learners: 1';
const withClient = 'servers: 3; clients: {A: {servers: S1}}';

/** Each protocol after a request, with the process in charge and another one. */
const clusters = [
  ['servers: 3; observers: 1', 'S3 create /a 1', 'S3', 'S4'],
  [withClient, 'A create /a 1', 'S3', 'A'],
  [`${raft}; learners: 1`, 'S1 set x 1', 'S1', 'S2'],
  ['protocol: multi-paxos; servers: 3', 'S1 propose x', 'S1', 'S2'],
  [paxos, 'P1 propose x', 'P1', 'A1'],
  ['protocol: fast-paxos', 'P2 propose x', 'P1', 'A1'],
  ['protocol: paxos-commit', 'P1 transfer 10', 'C', 'P1'],
  ['protocol: two-phase-commit', 'C transfer 10', 'C', 'P1'],
  ['protocol: three-phase-commit', 'C transfer 10', 'C', 'P1'],
  ['protocol: saga', 'O order 1', 'O', 'A'],
];
const faults = ['crash %', 'die %', 'pause %', 'isolate %', 'wipe %', 'slow disk % 10x', 'by hand'];

/** For each card, what its verbs and its menu do: a command, or a list of acts. */
function offersAfter(setup, commands) {
  const state = clusterOf(setup, commands).getState();
  const { entry } = state;
  const past = runUpTo(currentTrace(state), state.step);
  const { world } = past.head;
  const cards = world.processes.map((process) => {
    const menu = processOffers(process, world, { entry, isWorkbench: false, timerName: String });
    const items = [...menu.timers, ...menu.life, ...menu.disk, ...peerItems(world, process)];
    const deeds = [
      ...verbsFor(process, world, entry).map(({ deed }) => (typeof deed === 'string' ? deed : [deed].flat())),
      ...(entry.story.moreVerbs?.(process, world) ?? []).map(({ command }) => command),
      ...[newServerIn(state)?.command, menu.goOn?.acts, menu.move?.acts].filter(Boolean),
      ...menu.losses.map(({ acts }) => acts),
      ...items.map(({ actFor }) => [actFor(0)]),
    ];
    const textOf = (deed) =>
      typeof deed === 'string' ? deed : deed.map((act) => commandText(act, past, entry)).join('; ');
    return { process, name: nameIn(world, process.id), deeds, commands: deeds.map(textOf) };
  });
  return { past, entry, cards };
}

const stateOf = ({ head: { world } }) => ({
  links: world.links.flat().map(({ cut, latency }) => ({ cut, latency })),
  processes: world.processes.map((each) => [isRunning(each) && each.status, each.disk.slowness, each.disk.stable]),
});

/** What is wrong with an offer, or null. */
function flawOf(deed, { past, entry }) {
  const { world } = past.head;
  if (typeof deed === 'string') {
    const words = deed.split(' ');
    const called = (name) => world.processes.find(({ id }) => nameIn(world, id) === name);
    const [asked, other] = [called(words[words[0] === 'timer' ? 1 : 0]), called(words[2])];
    if (asked.status !== 'up') return 'nobody takes';
    if (other !== undefined && !isRunning(other) && words[1] !== 'remove') return 'names a dead process';
    // A new server joins the setup first.
    if (words[1] === 'add' && other === undefined) return null;
    const result = runLine(deed, entry, past, world.now);
    return result.type === 'problem' ? 'is refused' : null;
  }
  const [act] = deed;
  const result = intervene(past, act);
  if (!result.ok) return 'is refused';
  const diskOf = ({ head }) => JSON.stringify(head.world.processes.map(({ disk }) => disk.stable));
  if (act.type === 'wipe' || act.type === 'forget')
    return diskOf(result.trace) === diskOf(past) ? 'loses nothing' : null;
  const isSame = JSON.stringify(stateOf(result.trace)) === JSON.stringify(stateOf(past));
  return isSame && act.type !== 'timer' ? 'changes nothing' : null;
}

function flawsAfter(setup, commands) {
  const offers = offersAfter(setup, commands);
  return offers.cards.flatMap(({ name, deeds, commands: texts }) =>
    deeds.flatMap((deed, i) => {
      const flaw = texts.indexOf(texts[i]) < i ? 'is there twice' : flawOf(deed, offers);
      return flaw === null ? [] : `after "${commands}", ${name} offers "${texts[i]}", which ${flaw}`;
    }),
  );
}

describe('a card', () => {
  it.each(clusters)('with %s, offers nothing that is refused, idle or there twice', (setup, request, first, other) => {
    const states = [first, other].flatMap((name) => faults.map((fault) => fault.replace('%', name)));
    const runs = ['', ...[...new Set(states)].map((fault) => `${request}; run settled; ${fault}; run 500ms`)];
    expect(runs.flatMap((commands) => flawsAfter(setup, commands))).toEqual([]);
  });

  it.each([
    ['servers: 1', ''],
    ['servers: 3; start: none', 'start S1'],
    [raft, 'crash S2; leader remove S2; run settled'],
    [raft, 'leader remove S2; run settled'],
    [raft, 'crash S1; crash S2; run 1s'],
    [raft, 'latency S2 S1 80ms; latency S2 S3 80ms; by hand'],
  ])('with %s, after "%s", has no such offer either', (setup, commands) => {
    expect(flawsAfter(setup, commands)).toEqual([]);
  });

  it.each([
    [raft, '', 'S2', /transfer S2/, true],
    [raft, 'isolate S2', 'S2', /transfer S2/, true],
    [raft, 'leader transfer S2', 'S2', /transfer|remove|add/, false],
    [raft, 'leader transfer S2', 'S3', /transfer S3/, true],
    [raft, 'crash S2', 'S2', /remove S2/, true],
    [raft, 'leader remove S2', 'S2', /add/, false],
    [raft, 'leader remove S2', 'S3', /remove/, false],
    [raft, 'leader remove S2; run settled', 'S2', /add S2/, true],
    [raft, '', 'S2', /forget S2 vote/, true],
    [raft, 'by hand', 'S1', /timer S1 heartbeat/, true],
    [raft, 'by hand', 'S1', /latency/, false],
    ['servers: 3', 'pause S1', 'S1', /die S1/, true],
    ['servers: 3', 'crash S1', 'S1', /wipe S1/, true],
    [withClient, 'crash S1; crash S2; run 1s', 'S3', /voters/, true],
    [withClient, 'crash S1; crash S2; run 1s', 'A', /voters/, false],
    [paxos, '', 'P2', /P2 propose/, true],
    [paxos, '', 'A1', /propose/, false],
    [paxos, '', 'A1', /slow disk/, true],
    [paxos, '', 'L1', /disk|wipe/, false],
    ['protocol: two-phase-commit', '', 'P2', /from P2/, true],
  ])('with %s, after "%s", of %s offers %s: %s', (setup, commands, card, command, isOffered) => {
    const offered = offersAfter(setup, commands).cards.find(({ name }) => name === card).commands;
    expect(offered.some((each) => command.test(each))).toBe(isOffered);
  });
});

it.each(clusters)(
  'with %s, the story of a typed power cut says that the process was down',
  (setup, request, ...names) => {
    const english = createTranslator('en');
    for (const name of names) {
      const { getState } = clusterOf(setup, `${request}; run 3ms; crash ${name}; run 1s`);
      expect(getState().command(`die ${name}`)).toBe(true);
      const { step, act } = last(currentTrace(getState()).interventions);
      getState().toEnd();
      const { claim } = toArray(toldRun(getState()).telling.scenes).find((scene) => scene.step === step);
      expect([act.type, english(claim.says), claim.chapter]).toEqual([
        'die',
        `${name} loses power, but it was already down.`,
        null,
      ]);
    }
  },
);

it.each([
  ['A1', true],
  ['L1', false],
])('says of the death of %s in Paxos that its disk remains: %s', (name, hasDisk) => {
  const { getState } = clusterOf(paxos, `crash ${name}`);
  const { claim } = toArray(toldRun(getState()).telling.scenes).findLast(({ claim }) => claim.kind === 'act.crash');
  expect(claim.because?.id === 'story.act.crash.because').toBe(hasDisk);
});
