import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import type { Claim } from '../../src/engine/contract/story';
import { createTranslator } from '../../src/engine/i18n/translator';
import { toArray } from '../../src/engine/kernel/vector';
import { nameIn, processOf } from '../../src/engine/kernel/world';
import { tell } from '../../src/engine/story/telling';
import { isWaitTrue, sharedTruths } from '../play/shared-truths';
import { type Move, type Played, played, randomMoves } from './random-play';

const setups = [
  'servers: 3',
  'servers: 3\nclients: {A: {timeout: 4s}}',
  'protocol: raft\nservers: 5',
  ...['paxos', 'multi-paxos', 'fast-paxos', 'paxos-commit', 'saga', 'tcc', 'outbox'].map((id) => `protocol: ${id}`),
  ...['', 'cooperation: on', 'variant: presumed-abort', 'variant: presumed-commit'].map(
    (config) => `protocol: two-phase-commit\nconfig: {${config}}`,
  ),
  ...['book', 'skeen'].map((variant) => `protocol: three-phase-commit\nconfig: {variant: ${variant}}`),
];
const seeds = Array.from({ length: 12 }, (_, i) => i + 1);

const english = createTranslator('en');
const scenesOf = ({ trace, entry }: Played) => toArray(tell(trace, entry.story).scenes);
const textOf = ({ says, because }: Claim): string => `${english(says)} ${because ? english(because) : ''}`.trim();
const storyOf = (front: string, commands: string): readonly string[] =>
  scenesOf(played(front, `run settled\n${commands.replaceAll('; ', '\n')}`)).map(({ claim }) => textOf(claim));

const wordsOfActs = {
  crash: /dies/,
  die: /dies|loses power/,
  pause: /stops|silent|waits/,
  resume: /continues|wakes/,
  start: /starts|back/,
  partition: /splits|cut off/,
  heal: /heals/,
};

function problemsOfAct(move: Move): readonly string[] {
  const { trace, before } = move;
  const acts = toArray(trace.interventions).slice(before.interventions.length);
  const { act, step } = acts.at(-1);
  const scene = scenesOf(move).findLast((each) => each.step <= step);
  const said = english(scene.claim.says);
  // The same request twice in a row keeps its sentence.
  if (act.type === 'request') return toArray(trace.steps)[scene.step]?.occurrence.act?.type === 'request' ? [] : [said];
  const names = acts.flatMap((each) => ('process' in each.act ? nameIn(trace, each.act.process) : []));
  const isOwn = acts.length > 1 ? scene.claim.kind === 'restored' : wordsOfActs[act.type].test(said);
  const isNamed = names.length > 3 || names.every((name) => said.includes(name));
  return scene.step === step && isOwn && isNamed ? [] : [said];
}

/** Whether a running process still owes an answer, holds a lock or counts in vain. This asks no claim. */
function isStuck({ trace, entry: { story } }: Played): boolean {
  const { world } = trace.head;
  const isUp = (id): boolean => processOf(world, id)?.status === 'up';
  return (
    toArray(world.requests).some(({ target, outcome }) => outcome === null && isUp(target)) ||
    world.processes.some((each) => isUp(each.id) && story.place(each, world).role === 'locked') ||
    story.tallies(world).some(({ by, enough }) => !enough && isUp(by))
  );
}

/** These name who is missing in words of their own. */
const ownWaits = ['blocked', 'blocked.vain', 'stillBlocked', 'awaitsLast'];
const waitOf = ({ says, because }: Claim) => [says, because].find((each) => each?.id.startsWith('story.waits'));

function problemsOfWait(move: Move): readonly string[] {
  const { claim } = scenesOf(move).at(-1);
  const { because } = claim;
  if (/^story\.(replaced|minority|leaderless)/.test(because?.id))
    return sharedTruths[because.id](move.trace, because.values) ? [] : [`false: ${textOf(claim)}`];
  const values = waitOf(claim)?.values;
  if (values === undefined)
    return isStuck(move) && claim.tone === 'plain' && !ownWaits.includes(claim.kind)
      ? [`no wait: ${textOf(claim)}`]
      : [];
  return isWaitTrue(move.trace, values) ? [] : [`false: ${textOf(claim)}`];
}

describe('random kills, splits, writes and restores', () => {
  it('cover every protocol', () =>
    expect(new Set(setups.map((front) => played(front, '').entry))).toEqual(new Set(entries)));

  it.each(setups)('each get their sentence, and end on who waits for whom, with %j', (front) => {
    const problems = seeds.flatMap((seed) =>
      [...randomMoves(front, seed, 6)].flatMap((move, i, all) =>
        [...problemsOfAct(move), ...(move.isAtRest ? problemsOfWait(move) : [])].map(
          (problem) => `${problem} (seed ${seed}: ${all.slice(0, i + 1).map(({ commands }) => commands.join(' + '))})`,
        ),
      ),
    );
    expect(problems).toEqual([]);
  });
});

describe('the story', () => {
  it.each([
    ['protocol: saga', 'O order 1; run applied; crash A', 'O waits for A.'],
    ['protocol: outbox', 'crash A; O order 1', 'O waits for A'],
    ['protocol: two-phase-commit', 'crash P2; C transfer 10', 'C waits for P2'],
    ['protocol: paxos', 'crash A2; crash A3; P1 propose x', 'P1 waits for one of A2 and A3.'],
    ['servers: 5', 'crash S5; crash S4; crash S3', 'S1 and S2 wait for one of S3, S4 and S5.'],
    [
      'protocol: raft\nservers: 5',
      'partition S4 S5 / S1 S2 S3',
      'S5 only thinks that it does. S5 can commit nothing new',
    ],
    ['protocol: multi-paxos', 'isolate leader', 'still thinks that it leads.'],
    ['protocol: paxos', 'P1 propose x; run 4ms; crash P1', 'No value is chosen yet, and P2 can propose.'],
    ['protocol: paxos', 'crash A2', 'A2 dies.'],
    [
      'protocol: saga',
      'crash A; pause S; cut O S; run 1s; heal; start A; resume S',
      'The network heals, and A and S are back.',
    ],
  ])('of %j ends after “%s” with “%s”', (front, commands, ending) =>
    expect(storyOf(front, `${commands}; run settled`).at(-1)).toContain(ending),
  );

  it.each([
    [
      'protocol: tcc\nconfig: {balance: 10}',
      'O order 2; run cancelling O; die O; run 200ms; start O',
      'O restarts. O retries Cancel.',
    ],
    ['protocol: raft\nservers: 5', 'leader transfer S2; drop all TimeoutNow; run 1s', 'S5 sends TimeoutNow again.'],
    ['protocol: two-phase-commit', 'crash P2; C transfer 10; run settled; start P2', 'C sends ROLLBACK again.'],
    ['protocol: paxos', 'P1 propose x; P1 propose y', 'P1 already wants x'],
    ['protocol: saga', 'O order 1', 'A client orders one item from O.'],
    ['servers: 5', 'crash S5; S1 create /a "1"', 'S1 has not noticed that S5 no longer leads'],
  ])('of %j says after “%s” that “%s”', (front, commands, text) =>
    expect(storyOf(front, `${commands}; run settled`).join('\n')).toContain(text),
  );

  it.each([1, 500, 1500, 3000])('says who notices the death of a leader that has proposed %i µs before', (delay) => {
    const story = storyOf('servers: 5', `S5 create /a "1"; run ${delay}us; crash S5; run settled`);
    expect(story[story.findIndex((text) => text.startsWith('S5 dies')) + 1]).toContain('notices that S5 is down');
  });
});
