import { type ProvedTexts, textIds } from '../../../shared/faults/only-proved';

export const proved: ProvedTexts = {
  kept: [
    ...textIds('raft.story.key.', 'timedOut futile futilePreVote refuses ignores givesUp outdated alone lacks'),
    ...textIds('raft.story.won.', 'first onlyLog log votes handover'),
    ...textIds(
      'raft.story.because.',
      `had.vote had.entry forgotVote votesAgain twoMajorities electors overwritten forced goesOn followsOutsider
      twoClusters byForce.reached votes votesMissed asked hurried tooFew asksFirst asksInVain vain deaf unheard ownList
      refuses.empty refuses.older refuses.shorter ignores believes waitsForLease winsLate followsAgain vacant
      deposedAgain stepsDown.newerTerm stepsDown.alone stepsDown.left stepsDown.learns stepsDown.rival leadsJoint
      proposes stores snapshotTaken mismatch stepsBack lacks lacksAll snapshot lostWrites oldEntry copiesFirst nextRound
      notAdded.silent notAdded.slow refusesList listed lackList misses majority joint jointNeeds jointNeedsAll changes
      askedChange unansweredRead cutOff cutOffWithoutVote noMajority reads.log reads.read-index reads.atOnce confirms
      asksLeader again repeats knowsNoLeader namesLeader mustWait.unchanged mustWait.transfer mustWait.change
      mustWait.newcomers mustWait.own-commit mustWait.already-joint mustWait.no-voters mustWait.several-voters
      handsOver leadsAlready noVote noHandover skew timer start lostClient leaderDies tooFewLeft`,
    ),
  ],
  headlines: {
    // A candidate can count a vote that no disk has.
    'raft.story.claim.split': null,
    // Servers that a forced list has left out can be a majority of the old list.
    'raft.story.claim.unsafe': null,
    'raft.story.claim.removed': null,
  },
};
