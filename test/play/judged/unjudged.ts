const under = (prefix, ids) => ids.split(' ').map((id) => `${prefix}.${id}`);

/** The texts that look like a time or a prediction, by the reason why no judge tests them. */
export const unjudged = {
  'It tells what has just happened, or how a process stands now, and predicts nothing.': [
    ...under('story.end', 'dropped blocked noneBlocked'),
    ...under('zookeeper.story.claim', 'awaitsDisk elected joins notReady'),
    'zookeeper.story.because.sync.snapshot',
    'zookeeper.story.because.sync.epochStart',
    ...under('zookeeper.service.claim', 'failed cannotCall cannotExpire'),
    ...under('zookeeper.service.because', 'disconnected refused calls done shows.calls serverDies'),
    ...under('raft.story', 'claim.keepsAsking because.noVote because.noHeir'),
    ...under('paxos.story', 'claim.cannotBegin claim.cannotTake because.willRefuse'),
    ...under('atomic-commit.story', 'key.no.unable claim.no.unable claim.failed claim.delay claim.rejected.because'),
    'sagas.story.key.refused',
  ],
  'It restates a broken invariant, which the simulator itself has found.': ['sagas.story.broken.all-or-nothing'],
  'It states a rule of the protocol, which no network changes.': [
    ...under('zookeeper.story.because', 'outdated silent unaware'),
    ...under('zookeeper.service.because', 'reads notified shows.waits shows.reads unseen'),
    ...under('raft.story.because', 'older session'),
    ...under('paxos.story.because', 'pickAny proposesNo decided.commit tooLateNow'),
    ...under('atomic-commit.story.claim', 'commit.because foundNothing.skeen last.precommitted afterYes'),
    ...under('sagas.story', 'key.applied why.applied why.compensated why.confirming'),
  ],
  'It speaks of what follows a restart, which needs an act.': under(
    'atomic-commit.story.claim',
    'all.absent all.absentTimer',
  ),
};
