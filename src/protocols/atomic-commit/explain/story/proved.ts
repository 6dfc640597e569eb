import { type ProvedTexts, textIds } from '../../../shared/faults/only-proved';

export const proved: ProvedTexts = {
  kept: [
    ...textIds(
      'atomic-commit.story.key.',
      `yes no.funds no.unable precommits commit commit.presumed commit.book commit.skeen abort.no abort.late abort.silent
      abort.unconfirmed forgets timer.commit timer.abort takesOver leads.commit leads.abort dies.undecided`,
    ),
    ...textIds('atomic-commit.story.result.', 'foundYes foundCommit foundNoYes timers backup money'),
    ...textIds(
      'atomic-commit.story.claim.',
      `had.record transfer.because yes.book.because allYes.book no.funds no.unable no.locked no.abortedBefore
      precommits.book precommits.skeen precommitted.asks abort.no abort.late abort.silent abort.unconfirmed
      found.because learnt.because takesOver.because forgets.because asks.because cut.because heal.because
      returns.known.because told.commit.because told.abort.because answered.presumed late.because peer.because
      timer.commit.because timer.abort.because leads.abort.because leads.some-aborted leads.some-committed all.absentFree
      blocked.because blocked.cooperation blocked.unasked blocked.told blocked.book readWaits.because readAtOnce.because
      readLost.because drop.because delay.because deliverNow.because nobodyThere.because rejected.because queued.because
      refuse.because fail.because begin.because dies.undecided.because dies.undecided.early dies.undecided.unsent
      dies.undecided.sent dies.telling.because dies.queued.because returns.inDoubt.because returns.ask
      returns.inDoubt returns.known returns.precommitted returns.executed returns.forgot
      returns.free returns.free.because returns.forgot.commit broken.remains broken.partly broken.backup broken.failed broken.obeyed`,
    ),
  ],
  headlines: {
    'atomic-commit.story.claim.helps': 'atomic-commit.story.stated.noYes',
    'atomic-commit.story.claim.unasked': 'atomic-commit.story.stated.aborts',
    'atomic-commit.story.claim.untouched': 'atomic-commit.story.stated.aborts',
  },
};
