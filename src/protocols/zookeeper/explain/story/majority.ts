import type { Term } from '../../../../engine/contract/story';
import { wordTerm } from '../../../../engine/contract/word-term';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { isRunning, processOf, type World } from '../../../../engine/kernel/world';
import { quorumSize } from '../../model/quorum-verifier';
import type { ZooKeeper, ZooKeeperConfig } from '../../model/state';
import { configIn } from '../voter-lists';
import { isCut, overviewOf } from './overview';
import { say } from './say';

/** Why so many servers must agree. With groups and weights, a count of servers says nothing. */
export const whyMajority = (config: ZooKeeperConfig): Sentence =>
  config.groups === null
    ? say('because.majority', { of: config.voters.length, need: quorumSize(config), ...withoutObservers(config) })
    : say('because.groups');

/** The value for a sentence whose count leaves out the observers. */
export const withoutObservers = ({ observers }: ZooKeeperConfig): Facts => ({ hasNonVoters: observers.length > 0 });

/** How many servers may be down or cut off, and how many are. Empty if none may, if too many are, or if it depends on which ones. */
export function whatMayFail(world: World<ZooKeeper>): readonly Term[] {
  const { groups, voters } = configIn(world);
  const spare = Math.floor((voters.length - 1) / 2);
  const { leader } = overviewOf(world);
  const away = voters.filter(
    (id) => !isRunning(processOf(world, id)) || (leader !== null && id !== leader.id && isCut(world, id, leader.id)),
  ).length;
  return groups === null && spare > 0 && away <= spare
    ? [
        {
          ...wordTerm(
            say('term.majority', { of: voters.length, spare, away, ...withoutObservers(world.setup.config) }),
          ),
          isMomentary: true,
        },
      ]
    : [];
}
