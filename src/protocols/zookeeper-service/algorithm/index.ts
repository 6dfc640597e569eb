import { algorithmOf } from '../../../engine/contract/algorithm';
import type { Past } from '../../../engine/contract/story';
import { did, fired, namesOf } from '../../shared/algorithm';
import { byRule } from '../../shared/line-values';
import { zab } from '../../zookeeper/algorithm';
import { request } from '../../zookeeper/algorithm/broadcast';
import type { ServerHandler } from '../../zookeeper/algorithm/reading';
import type { ZooKeeper } from '../../zookeeper/model/state';
import type { Service } from '../model/state';
import { cardVariables } from './card-variables';
import { recipeAt } from './recipe';

export { catalogueOf, texts } from '../../zookeeper/algorithm';

// The servers run the handlers of ZooKeeper, and a client runs its recipe. Sessions, watches and the client library have no lines.

const isServer = ({ context }: ZooKeeper['state']): boolean => 'role' in context;

/** It replaces the handler of plain requests. It comes last, because a commit can release reads that have waited. */
const call: ServerHandler = {
  id: 'call',
  group: 'group.clients',
  source: 'CommitProcessor',
  lines: [
    {
      id: 'call.forward',
      source: 'FollowerRequestProcessor',
      rules: ['call-forwarded'],
      uses: ['leader'],
      ran: (step) => byRule(step, 'call-forwarded', 'call'),
    },
    { id: 'call.wait', rules: ['reads-wait-for-writes'], ran: (step) => byRule(step, 'reads-wait-for-writes', 'call') },
    {
      id: 'call.answer',
      source: 'FinalRequestProcessor',
      rules: ['call-answered'],
      uses: ['lastZxid'],
      ran: (step) => byRule(step, 'call-answered', 'call'),
    },
  ],
};

const appointed: ServerHandler = {
  id: 'appointed',
  group: 'group.election',
  source: 'QuorumPeer.processReconfig',
  when: (step) => did(step, 'lookForLeader') && !fired(step, 'round-begins'),
  lines: [
    {
      id: 'appointed.take',
      ran: ({ setup, after }) => ({ value: namesOf(setup, after.context.currentVote.leader), decides: true }),
    },
  ],
};

const onServers = (handler: ServerHandler): ServerHandler => ({
  ...handler,
  when: (step) => isServer(step.after) && (handler.when?.(step) ?? true),
});

export const algorithms = {
  'zookeeper-service': algorithmOf<ZooKeeper>({
    catalogue: zab.catalogue,
    leavesOut: 'outside',
    programAt: (past) => recipeAt(past as unknown as Past<Service>),
    variables: (state, setup) => (isServer(state) ? zab.variables(state, setup) : {}),
    cardVariables,
    handlers: [...zab.handlers.filter((handler) => handler !== request), appointed, call].map(onServers),
  }),
};
