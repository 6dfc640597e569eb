import { type ProvedTexts, textIds } from '../../shared/faults/only-proved';

export const proved: ProvedTexts = {
  kept: [
    ...textIds(
      'paxos.story.key.',
      'triesAgain refuses chosen mustPropose slotChosen stepsDown transfer requested saidYes',
    ),
    ...textIds('paxos.story.', 'won.first won.ballot result.reported result.higher claim.chosen'),
    ...textIds(
      'paxos.story.because.',
      `had.promise had.accepted had.ballot reportsNothing reusesBallot notReported stillCounts prepares counts line
      noLine triesAgain knowsAlready inVain proposes proposesLate refuses mustPropose highestBallot chosen cut heal
      lostClient keepsFirst wantsToLead givesUp sendsAway stillWaits leadsAll leadsOnce finishes slotKnown catchesUp
      notLeader cutOff leadsAlone noLeader opened noDetour collision possible onlyValue needsFewer unheard startsOver
      tooLate onlyClassic tooFew delays isReady answersLearned knowsNothing requested asksToFinish takesOver hears
      decided.abort commits undoes readWaits reads tooLateNow cannotBegin willRefuse tooPoor tooFewLeft cannotTake`,
    ),
  ],
  headlines: {
    'paxos.story.claim.collision': 'paxos.story.stated.collision',
    'paxos.story.claim.abortsUnasked': 'paxos.story.stated.aborts',
    'paxos.story.claim.fixed.commit': 'paxos.story.stated.allYes',
    'paxos.story.claim.fixed.abort': 'paxos.story.stated.oneNo',
  },
};
