import type { Claim } from '../../../engine/contract/story';
import type { Facts } from '../../../engine/kernel/protocol';
import { worldAt } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import { restingScene } from '../../../engine/narration/key-scenes';
import { type PlayChecker, pastAt, repeatedHeadlines, untoldLosses } from '../../shared/test/play';
import { lastIndex, termAt } from '../model/log';
import type { Raft } from '../model/state';
import { checkCauses } from './check-causes';
import { keyProblems } from './story/key-truths';
import { contextOf, isCutFrom, leads, majorityIn, type RaftWorld, reachesEnough } from './story/observed';
import { falseAt, toldRun } from './story/told-run';

export const checkPlay: PlayChecker<Raft> = (play) => {
  const { trace: run, scenes } = play;
  const falseIn = (step: number, claim: Claim, isFirst: boolean): readonly string[] =>
    falseAt({ run, past: pastAt(run, step), before: worldAt(run, step - 1) }, claim, isFirst).map(
      (problem) => `step ${step}: ${problem}`,
    );
  const ending = scenes.at(-1).claim;
  const resting = restingScene(play.keys.at(-1)).claim;
  return [
    ...toldRun(run).problems,
    ...scenes.slice(1).flatMap(({ step, claim }) => falseIn(step, claim, true)),
    ...scenes
      .filter(
        ({ step, claim: { says, because } }) =>
          reasons[because?.id]?.(worldAt(run, step), { ...says.values, ...because.values }) === false,
      )
      .map(({ step, claim }) => `step ${step}: false: ${claim.because.id}`),
    ...[ending, resting].flatMap((claim) => falseIn(run.steps.length - 1, claim, states.includes(claim.kind))),
    ...(hidesLeader(run.head.world, ending) ? ['rests on a wait, although a leader works'] : []),
    ...untoldLosses(play, ({ step, claim }, { target, outcome }) =>
      outcome.type === 'lost'
        ? step === outcome.step && claim.because?.id === 'raft.story.because.lostClient'
        : claim.actor === target && [...drops, 'refusesClient'].includes(claim.kind),
    ),
    ...toArray(run.milestones)
      .filter(({ milestone }) => milestone === 'truncated')
      .filter(({ step }) => !scenes.some((scene) => scene.step === step && drops.includes(scene.claim.kind)))
      .map(({ step }) => `step ${step}: nothing tells that a server drops entries`),
    ...untoldSurvivals(play),
    ...repeatedHeadlines(play),
    ...checkCauses(play),
    ...keyProblems(play),
  ];
};

/** These describe a state, so at rest they must be as true as when they were new. */
const states = ['lacks', 'mismatch', 'caughtUp', 'believes', 'tooOld', 'split', 'votes', 'enoughVotes', 'keepsAsking'];
const drops = ['drops', 'replaces', 'erases'];

/** If a new leader commits a write that it has never known as committed, that step must name the write. */
const untoldSurvivals: PlayChecker<Raft> = ({ trace, scenes }) => {
  const commits = toArray(trace.milestones).filter(({ milestone }) => milestone === 'committed');
  return commits.flatMap(({ process, step, facts }, i) => {
    const earlier = commits.slice(0, i);
    if (earlier.some((each) => each.facts.entryTerm >= facts.entryTerm)) return [];
    const known = Math.max(0, ...earlier.filter((each) => each.process === process).map((each) => each.facts.index));
    const write = toArray(contextOf(worldAt(trace, step), nameIn(trace, process)).stable.log.entries)
      .slice(known, facts.index)
      .findLast(({ term, command }) => term < facts.entryTerm && command.type === 'set')?.command;
    if (write === undefined) return [];
    const { says, because } = scenes.find((scene) => scene.step === step)?.claim ?? {};
    const isNamed = [says?.values.entry, because?.values.older].includes(`${write.key} = ${write.value}`);
    return isNamed ? [] : `step ${step}: nothing tells that a write has survived`;
  });
};

const hidesLeader = (world: RaftWorld, { says }: Claim): boolean =>
  says.id === 'story.waits' &&
  world.setup.processes.some(({ name }) => leads(world, name) && reachesEnough(world, name));

/** What a reason must meet when it is new. These checks assume all rules, fixed members and no snapshots. */
const reasons: Readonly<Record<string, (world: RaftWorld, values: Facts) => boolean>> = {
  'raft.story.because.asksInVain': (world, { name }) => !reachesEnough(world, name),
  'raft.story.because.tooFew': (world, { name }) => !reachesEnough(world, name),
  'raft.story.because.split': (world, { need }) => need === majorityIn(world),
  'raft.story.because.start': (world, { name }) => contextOf(world, name).commitIndex === 0,
  'raft.story.because.keepsAsking': (world, { name, leader }) =>
    reachesEnough(world, leader) && isCutFrom(world, leader, name),
  'raft.story.because.lostWrites': (world, { name }) => {
    const { stable, commitIndex } = contextOf(world, name);
    return termAt(stable.log, commitIndex) === stable.term;
  },
  'raft.story.because.lacks': (world, { name, to, count }) => {
    const [own, other] = [name, to].map((each) => contextOf(world, each).stable.log);
    const index = lastIndex(own) - count;
    return termAt(own, index) === termAt(other, index) && termAt(own, index + 1) !== termAt(other, index + 1);
  },
};
