import type { CrashPhase, CrashTable } from '../../../../engine/contract/crash-point';
import { reached, sentTo } from '../../../shared/crash-points/progress';
import type { PaxosCommit } from '../../model/commit/state';
import { say } from '../story/parts';
import { buttons } from './buttons';
import { isInDoubt, stableOf } from './group';

const voting: CrashPhase = { name: say('phase.voting'), isDecided: false };
const decided: CrashPhase = { name: say('phase.votesChosen'), isDecided: true };

export const crashTable: CrashTable<PaxosCommit> = {
  request: 'transfer',
  points: [
    {
      id: 'nobody-asked',
      name: say('point.nobodyAsked'),
      headline: say('point.nobodyAsked.headline'),
      phase: voting,
      fault: 'crash',
      when: (now) => reached(now, 'voted').length > 0 && sentTo(now, 'Prepare').length === 0,
    },
    {
      id: 'all-voted',
      name: say('point.allVoted'),
      headline: say('point.allVoted.headline'),
      phase: voting,
      fault: 'crash',
      when: (now) =>
        reached(now, 'voted', { value: 'prepared' }).length === now.world.setup.config.participants.length &&
        reached(now, 'decided').length === 0,
      isStar: true,
    },
    {
      id: 'decided',
      name: say('point.decided'),
      headline: say('point.decided.headline'),
      phase: decided,
      fault: 'die',
      when: (now) => reached(now, 'decided', { decision: 'commit' }).includes(now.victim),
    },
  ],
  stateOf(member, { world }) {
    if (!world.setup.config.participants.includes(member.id)) return null;
    const { outcome } = stableOf(member);
    if (outcome !== null) return outcome === 'commit' ? 'committed' : 'aborted';
    return isInDoubt(member) ? 'blocked' : 'none';
  },
  isDecided: ({ head }) => buttons.request(head.world).type === 'decided',
};
