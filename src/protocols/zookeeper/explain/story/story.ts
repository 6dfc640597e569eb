import type { Story } from '../../../../engine/contract/story';
import { wordTerm } from '../../../../engine/contract/word-term';
import { nameIn } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { isLeaving, leaderKnownTo } from '../ensemble';
import { buttons } from './buttons';
import { changedVoteCause } from './changed-vote';
import { elections } from './elections';
import { face, ring } from './face';
import { fields } from './fields';
import { beforeRun } from './first-disks';
import { isIdleVote } from './idle-votes';
import { claimsWithJoins } from './join-claims';
import { electionPart, keySentences } from './key-sentences';
import { logs } from './logs';
import { offer } from './offer';
import { overviewOf } from './overview';
import { place } from './place';
import { receipts } from './receipts';
import { say } from './say';
import { tallies } from './tallies';
import { tokens } from './tokens';
import { write } from './write';
import { canCommit } from './write-claims';

/** Tells runs of ZooKeeper. */
export const story: Story<ZooKeeper> = {
  buttons,
  receipts,
  offer,
  face,
  ring,
  claims: claimsWithJoins,
  isIdle: isIdleVote,
  electionPart,
  elections,
  hasTypedDisks: ({ setup }) => !beforeRun(setup).isBlank,
  keySentences,
  asides: ['committed', 'silent', 'stranded', 'noticed', 'disconnects', 'stepsDown', 'givesUp', 'notServing'],
  changedVoteCause,
  place,
  fields,
  follows: (server) => (isLeaving(server) ? null : leaderKnownTo(server)),
  logs,
  tokens,
  tallies,
  terms: [say('term.epoch'), say('term.zxid')].map(wordTerm),
  write,
  period(world) {
    const { leader } = overviewOf(world);
    // The duration follows on the time line, so the name must not end in a number.
    return leader !== null && canCommit(world)
      ? say('period.epoch', { epoch: leader.role.epoch, name: nameIn(world, leader.id) })
      : say('period.vacant');
  },
};
