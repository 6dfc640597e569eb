import type { Buttons } from '../../../../engine/contract/buttons';
import { assert } from '../../../../engine/kernel/assert';
import type { World } from '../../../../engine/kernel/world';
import { buttonText, impossible, largestMinority, requestTo } from '../../../shared/buttons';
import type { PaxosCommit } from '../../model/commit/state';
import { say } from '../story/parts';
import { leaderOf, stableOf } from './group';

export const buttons: Buttons<PaxosCommit> = {
  role: () => 'leader',
  leader: leaderOf,
  minority: (world, leader) => largestMinority(world, world.setup.config.acceptors, leader),
  requestName: buttonText('transfer'),
  request(world) {
    const { participants } = world.setup.config;
    const [payer] = participants;
    assert(payer !== undefined, 'a transaction has a participant');
    if (!hasBegun(world)) return requestTo(world, payer, 'transfer 10');
    const isDecided = world.processes.some((each) => participants.includes(each.id) && stableOf(each).outcome !== null);
    return isDecided ? { type: 'decided' } : impossible(say('button.underWay'));
  },
  requestFields: [{ label: buttonText('amount'), word: 2 }],
};

export const hasBegun = ({ processes }: World<PaxosCommit>): boolean =>
  processes.some((member) => stableOf(member).vote !== null || stableOf(member).outcome !== null);
