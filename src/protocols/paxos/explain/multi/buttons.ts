import type { Buttons } from '../../../../engine/contract/buttons';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { World } from '../../../../engine/kernel/world';
import { buttonText, impossible, largestMinority, othersUp, requestTo } from '../../../shared/buttons';
import { isEnough } from '../../model/is-enough';
import { triesToLead } from '../../model/multi/server';
import type { MultiPaxos } from '../../model/multi/state';
import { say } from '../story/parts';
import { contextOf, leaderOf, type Server } from './cluster';

export const buttons: Buttons<MultiPaxos> = {
  role: (world) => (hasLeaders(world) ? 'leader' : 'proposer'),
  leader: (world) => (hasLeaders(world) ? leaderOf(world) : activeProposer(world)),
  minority: (world, leader) => largestMinority(world, world.setup.config.acceptors, leader),
  requestName: say('verb.propose'),
  request(world) {
    const leader = leaderOf(world) ?? activeProposer(world);
    const able = world.processes.filter((server) => {
      const context = contextOf(server);
      return server.status === 'up' && context !== null && (server.state.value === 'leading' || triesToLead(context));
    });
    const target = (able.find(({ id }) => id === leader) ?? able[0])?.id;
    if (target === undefined) return impossible(say(hasLeaders(world) ? 'button.noLeader' : 'button.noProposer'));
    return requestTo(world, target, `propose v${world.requests.length + 1}`);
  },
  requestFields: [{ label: buttonText('value'), word: 2 }],
  canSpareLeader(world) {
    const leader = hasLeaders(world) ? leaderOf(world) : null;
    return leader !== null && isEnough(world.setup.config, 'promise', othersUp(world, leader));
  },
};

/** With a ballot for each value, nobody leads. */
const hasLeaders = ({ setup }: World<MultiPaxos>): boolean => setup.config.prepares === 'once';

function activeProposer({ processes }: World<MultiPaxos>): ProcessId | null {
  const ballotOf = (server: Server): number => contextOf(server)?.lead?.ballot ?? 0;
  return processes.filter((each) => ballotOf(each) > 0).toSorted((a, b) => ballotOf(b) - ballotOf(a))[0]?.id ?? null;
}
