import { type ProvedTexts, textIds } from '../../../shared/faults/only-proved';
import { proved as ofEnsemble } from '../../../zookeeper/explain/story/proved';

export const proved: ProvedTexts = {
  ...ofEnsemble,
  kept: [
    ...ofEnsemble.kept,
    ...textIds('zookeeper.service.line.', 'joining sessionWrite'),
    ...textIds(
      'zookeeper.service.because.',
      `clientJoins clientDies neverSent robbed holdsTooLate events wave herd serving leaderLost quorumLost reconfigured
      readOnly connected.new connected.again connected.readOnly connected.all
      disconnected refused refusedAgain silent dies
      sessionExpired sessionClosed expired authFailed word calls created done failed unknown reads notified
      znodeReaped recipe believes released lockFree ended fences fenced shows.waits shows.follows shows.standsBy
      shows.counts shows.passed shows.reads shows.own serverDies rejoins packet-too-large watch-not-allowed cannotCall
      direct directRefused sessionWrite notHeld`,
    ),
  ],
};
