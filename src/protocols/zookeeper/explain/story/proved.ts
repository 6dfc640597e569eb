import { type ProvedTexts, textIds } from '../../../shared/faults/only-proved';

export const proved: ProvedTexts = {
  kept: [
    'zookeeper.story.broken.leader-completeness',
    ...textIds(
      'zookeeper.story.line.',
      `asksWhoLeads diesWithClient healsTooLate stuck stepsDown stepsDownWithClient notFollowed beats beatsAtEpochStart
      largerId ownVote silent slowVotes countsLater rejoin rejoined enough won lateVote outOfReach hasAll snapshot
      notVotedOut awaitsAcks held forwardsInVain`,
    ),
    ...textIds('zookeeper.story.won.', 'id tie zxid epoch epochFirst epochStart onlyId late'),
    ...textIds('zookeeper.story.claim.join.', 'few unconfirmed slow behind.because ahead.because'),
    ...textIds(
      'zookeeper.story.because.',
      `listed unlisted listsDiffer twoQuorums ownQuorum lastCopy emptyDisk emptyLog logEnds logEndsBeforeEpoch
      vote votes byEpoch epochStart tie noWeight paper candidateCut outdated countsLater
      notCounted unanswered counted unled awaitsDisk slowVotes elected lateVote outOfReach fetched fetchedWithout
      sync.equal sync.hasAll sync.missing sync.snapshot sync.inSnapshot sync.cannotGoBack hole ranOver orders serves
      inherited survives follows notVotedOut observes proposed unheard several banned lateAcks refused proposes held
      forwards forwardsInVain holds reads oldData notServing unknown dropsRequest lostClient lostWrite cut
      heal.all heal.some heal.none heal.left heal.reach cutOff hungUp stuck stranded silent looksLater unaware misled
      noticed disconnects left.quorumLost left.withClient left.notFollowed left.ownDisk left.epochTimeout left.rollover
      overturns sync.epochStart exits skew`,
    ),
  ],
  headlines: { 'zookeeper.story.claim.committed': 'zookeeper.story.claim.onlyCommitted' },
};
