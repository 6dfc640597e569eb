import type { Claim } from '../../../engine/contract/story';
import { worldAfter, worldAt } from '../../../engine/kernel/run';
import { slice, toArray } from '../../../engine/kernel/vector';
import { isRunning, nameIn, processOf } from '../../../engine/kernel/world';
import { restingScene } from '../../../engine/narration/key-scenes';
import { falseKeySentences, hiddenSurprises } from '../../shared/test/key-sentences';
import type { Play } from '../../shared/test/play';
import { logOf } from '../explain/ensemble';
import type { Transaction } from '../model/messages';
import type { ZooKeeper } from '../model/state';
import { parseZxid, shortZxid } from '../model/zxid';
import { checkCauses } from './check-causes';
import * as ownKeys from './story/key-truths';
import { safeTruths } from './story/safe-truths';
import { committedIn, deniedCommits, falseAt, tooLong } from './story/told-run';
import { isOpen, phase, type ZooKeeperWorld } from './story/truths';

type ZooKeeperPlay = Play<ZooKeeper>;

/** What the story of a play gets wrong or leaves out. `serversIn` hides the clients of the service. */
export function checkPlay(
  play: ZooKeeperPlay,
  serversIn = (world: ZooKeeperWorld) => world,
  { keyTruths, routineIds } = ownKeys,
): readonly string[] {
  const { trace, scenes, keys } = play;
  const begun = new Map(scenes.map(({ step, claim }) => [step, claim]));
  const committed = new Set<string>();
  const problems: string[] = [];
  // An act also concerns the clients, once they have joined.
  const falseIn = (world: ZooKeeperWorld, claim: Claim, isFirst: boolean) =>
    falseAt(
      claim.kind.startsWith('act.') && world.processes.every(({ incarnation }) => incarnation > 0)
        ? world
        : serversIn(world),
      claim,
      isFirst,
      safeTruths,
    );
  let world = worldAt(trace, -1);
  let said: Claim | undefined;
  for (const step of slice(trace.steps)) {
    const before = serversIn(world);
    world = worldAfter(trace, world, step);
    const next = begun.get(step.index);
    // One sentence tells all the repairs of Restore all, after the last of them.
    said = next ?? (step.occurrence.type === 'act' ? undefined : said);
    const found = [
      ...(said ? falseIn(world, said, said === next) : []),
      ...(next ? [...tooLong(next), ...deniedCommits(next, committed)] : []),
      ...droppedBetween(before, serversIn(world))
        .filter((write) => !isLossTold(play, write))
        .map(({ zxid }) => `untold: write ${shortZxid(zxid)} is dropped`),
    ];
    for (const zxid of committedIn(serversIn(world))) committed.add(zxid);
    problems.push(...found.map((what) => `step ${step.index}: ${what}`));
  }
  const atRest = falseIn(world, atRestWith(restingScene(keys.at(-1)).claim), true).map((what) => `at rest: ${what}`);
  return [
    ...problems,
    ...atRest,
    ...untoldRequests(play),
    ...unexplainedWinners(play),
    ...unexplainedOvertaking(play),
    ...repeatedNews(play),
    ...falseKeySentences(play, keyTruths),
    ...hiddenSurprises(play, routineIds),
    ...keys.flatMap(({ claim }) => tooLong(claim)),
    ...checkCauses(play, serversIn),
  ];
}

/** A follower that began to serve too early for its disk has caught up by then. */
const atRestWith = (claim: Claim): Claim =>
  claim.kind === 'follows'
    ? { ...claim, says: { ...claim.says, values: { ...claim.says.values, log: 'same' } } }
    : claim;

/** An event that is told again seems to happen again. */
const repeatedNews = ({ scenes }: ZooKeeperPlay): readonly string[] =>
  scenes
    .filter(
      ({ claim }, i) => claim.step !== undefined && scenes.findIndex((each) => each.claim.step === claim.step) < i,
    )
    .map(({ step, claim }) => `step ${step}: said again: ${claim.says.id}`);

/** The writes whose last copy a step removes from a disk. One that was only in memory counts as a lost request. */
function droppedBetween(before: ZooKeeperWorld, after: ZooKeeperWorld): readonly Transaction[] {
  const isKept = ({ zxid }: Transaction): boolean =>
    after.processes.some((server) =>
      [logOf(server), server.disk.stable.history].some((log) => toArray(log).some((each) => each.zxid === zxid)),
    );
  return before.processes
    .filter(({ disk }, i) => disk.stable !== after.processes[i].disk.stable)
    .flatMap(({ disk }) => toArray(disk.stable.history).filter((write) => !isKept(write)));
}

const isLossTold = ({ scenes }: ZooKeeperPlay, { zxid }: Transaction): boolean =>
  scenes
    .flatMap(({ claim }) => [claim.says, claim.because])
    .filter((each) => /claim\.sync\.(drop|dropped|replace)$|fetchedWithout$/.test(each?.id))
    .some(({ values }) => parseZxid(values.first) <= zxid && zxid <= parseZxid(values.zxid));

const tellsLostRequest =
  /\.(unknown|notServing|notReady|lostClient|lostWrite|withClient|dropsRequest|directRefused|failed|request\.down)$/;

/** The step in which a request loses its answer must say so, or say that this very write will survive. */
function untoldRequests({ trace, scenes }: ZooKeeperPlay): readonly string[] {
  return toArray(trace.head.world.requests).flatMap(({ id, target, outcome }) => {
    if (outcome?.type !== 'lost') return [];
    // A client that dies no longer waits for its own answer.
    const asked = processOf(worldAt(trace, outcome.step), target);
    if (asked.kind === 'client' && !isRunning(asked)) return [];
    // The same words twice in a row are one scene. Of two acts at once, it belongs to the second.
    const scene = scenes.find(({ step, at }) => step >= outcome.step && at - outcome.at === step - outcome.step);
    const before = scenes.findLast(({ step }) => step <= outcome.step);
    const { says, because } = (scene?.claim.actor === target ? scene : before).claim;
    const isSafe = ({ origin, zxid }: Transaction) => origin?.request === id && zxid <= parseZxid(because.values.zxid);
    const isTold = /willSurvive|unknownButSafe/.test(because?.id)
      ? worldAt(trace, outcome.step).processes.some(
          ({ disk }) => disk.stable?.history && toArray(disk.stable.history).some(isSafe),
        )
      : [says, because].some((each) => tellsLostRequest.test(each?.id));
    return isTold ? [] : [`step ${outcome.step}: untold: ${nameIn(trace, target)} drops a request, under ${says.id}`];
  });
}

/** If the story has just named one favourite, it must say why another server is elected. */
const unexplainedWinners = ({ scenes }: ZooKeeperPlay): readonly string[] =>
  scenes.flatMap(({ step, claim }, i) => {
    const before = scenes[i - 1]?.claim;
    const isSurprise = claim.kind === 'elected' && before?.kind === 'best' && before.actor !== claim.actor;
    return isSurprise && !claim.because.id.endsWith('lateVote') ? [`step ${step}: untold: why the best vote lost`] : [];
  });

/** If two favourites in a row beat the same third server, the story does not say why the first one has lost. */
function unexplainedOvertaking({ trace, scenes }: ZooKeeperPlay): readonly string[] {
  const told = scenes.filter(({ claim }) => claim.contest !== null || claim.kind === 'elected');
  return told.flatMap(({ step, claim: { contest } }, i) => {
    const before = told[i - 1]?.claim.contest;
    if (!contest || !before || before.winner === contest.winner || before.loser !== contest.loser) return [];
    const world = worldAt(trace, step);
    const isRival = phase(world, before.winner).startsWith('looking') && isOpen(world, before.winner, contest.winner);
    return isRival ? [`step ${step}: untold: why ${contest.winner} overtakes ${before.winner}`] : [];
  });
}
