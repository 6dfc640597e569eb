import type { Claim } from '../../../engine/contract/story';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { restingScene } from '../../../engine/narration/key-scenes';
import { type PlayChecker, pastAt, repeatedHeadlines, untoldLosses } from '../../shared/test/play';
import { story as commitStory } from '../explain/commit/story';
import { story as fastStory } from '../explain/fast/story';
import { story } from '../explain/story/story';
import { checkCauses } from './check-causes';
import * as commit from './story/commit-truths';
import * as fast from './story/fast-truths';
import { keyProblems } from './story/key-truths';
import { multiTruths } from './story/multi-truths';
import { playReasons } from './story/play-reasons';
import { falseIn, prefix, problemsIn } from './story/problems';
import * as basic from './story/vote-truths';

const variants = {
  paxos: { story, lasting: basic.lastingTruths, first: basic.firstTruths },
  'multi-paxos': multiTruths,
  'fast-paxos': { story: fastStory, lasting: fast.lastingTruths, first: fast.firstTruths },
  'paxos-commit': { story: commitStory, lasting: commit.lastingTruths, first: commit.firstTruths },
};

export const checkPlay: PlayChecker<ProtocolTypes> = (play) => {
  const { trace, scenes } = play;
  const own = variants[trace.protocol.id];
  const told = { ...own, wrongCards: () => [], first: { ...own.first, ...playReasons } };
  const falseAt = (step: number, claim: Claim): readonly string[] =>
    falseIn(pastAt(trace, step), claim, true, told).map((problem) => `step ${step}: ${problem}`);
  return [
    ...problemsIn(trace, told),
    ...scenes.flatMap(({ step, claim }) => falseAt(step, claim)),
    ...[scenes.at(-1), restingScene(play.keys.at(-1))].flatMap(({ claim }) => falseAt(trace.steps.length - 1, claim)),
    ...untoldLosses(play, ({ step, claim: { kind, says, because } }, { outcome }) =>
      outcome.result?.error === 'ABORTED'
        ? kind === 'decided.abort'
        : step === outcome.step && [says, because].some((each) => losses.includes(each?.id)),
    ),
    ...repeatedHeadlines(play),
    ...checkCauses(play),
    ...keyProblems(play),
  ];
};

const losses = [
  'claim.lost',
  'claim.notLeader',
  'claim.tooLateNow',
  'because.lostClient',
  'because.nothingChosen',
  'because.sendsAway',
].map((id) => prefix + id);
