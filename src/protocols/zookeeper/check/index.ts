import { type Model, modelOf, type Stake } from '../../../engine/contract/model';
import type { Trace } from '../../../engine/kernel/trace';
import { slice, toArray } from '../../../engine/kernel/vector';
import { isRunning } from '../../../engine/kernel/world';
import { goalsOf } from '../../shared/goals';
import { withRules } from '../../shared/with-rules';
import { isRead } from '../model/broadcast/requests';
import { zookeeper } from '../model/protocol';
import type { ServerContext, ServerPlace, ZooKeeper } from '../model/state';
import { epochOf } from '../model/zxid';
import { essence } from './essence';
import { anywhere, create, trials } from './trials';

const serves = (place: ServerPlace): boolean => Object.values(place)[0] === 'broadcast';

const goals = goalsOf<ZooKeeper>({
  // A server that is only elected does not yet act as a leader.
  leads: ({ value }) => 'leading' in value && serves(value),
  leading: 'LEADING',
  oneLeader: ['one-leader-at-a-time', 'one-leader-per-epoch'],
  completeLog: ['leader-completeness', 'committed-log-grows'],
  isWrite: (request) => !isRead(request),
  succeeded: ({ error }) => error === null,
  missed: ({ error }) => error === 'NONODE',
  missing: 'error NONODE',
});

/** The last write of a client. It is kept once a server commits it, and lost once a leader of a later epoch serves without it. */
function stake({ head, steps }: Trace<ZooKeeper>): Stake<ZooKeeper> | null {
  const asked = toArray(head.world.requests).findLast(({ request }) => !isRead(request));
  const isOwn = ({ origin }: { readonly origin: { readonly request: number } | null }): boolean =>
    origin?.request === asked?.id;
  const written = [...slice(steps, asked?.step)]
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.type === 'persist' ? toArray(effect.stable.history) : []));
  const txn = asked && written.find(isOwn);
  if (asked === undefined || txn === undefined) return null;
  const positionIn = ({ stable }: ServerContext): number =>
    toArray(stable.history).findIndex((each) => each.zxid === txn.zxid && isOwn(each));
  return {
    // The leader is cut off, and a follower crashes while it writes. The others need it back for a majority.
    bounds: [{ crashes: 1, restarts: 1, cuts: 1, detours: 0, growth: { elections: 1 } }],
    outage: { elections: 1 },
    request: asked.id,
    hasBegun: ({ processes }) => processes.some((each) => isRunning(each) && positionIn(each.state.context) !== -1),
    knownIn: ({ processes }) =>
      processes.filter(isRunning).flatMap(({ id: by, state }) => {
        const { role, committed } = state.context;
        if (role?.type !== 'leader' || !serves(state.value)) return [];
        const position = positionIn(state.context);
        if (position !== -1) return position < committed ? [{ outcome: 'kept', by }] : [];
        return role.epoch > epochOf(txn.zxid) ? [{ outcome: 'lost', by }] : [];
      }),
  };
}

export const model: Model<ZooKeeper> = {
  protocol: zookeeper,
  withRules,
  counters: { elections: { of: ({ context }) => context.election.round, usual: 2 } },
  requests: anywhere(),
  // A follower only passes a write on to its leader.
  takes: ({ value }, request) => serves(value) && (isRead(request) || 'leading' in value),
  essence,
  sets: ['acks', 'registered', 'epochAcks', 'newLeaderAcks'],
  // What a server sent before its crash still arrives. Only a cut keeps it from the others.
  goals: [
    { ...goals.twoInAnEpoch, requests: anywhere(), bounds: { cuts: 1 } },
    { ...goals.twoLead, requests: anywhere(), isSettled: true, bounds: { cuts: 1 } },
    { ...goals.staleRead, requests: anywhere(create('/a'), { type: 'getData', path: '/a' }), isSettled: true },
    {
      ...goals.lostWrite,
      requests: anywhere(create('/a')),
      isSettled: true,
      // Only a restart puts a disk to the test. With a cut too, there are more than a million situations.
      bounds: { crashes: 1, restarts: 1 },
    },
  ],
  usual: { requests: anywhere(create('/a')), isSettled: true, bounds: { crashes: 1, restarts: 1 } },
  // In a settled cluster, both followers get what a leader has sent before its crash. At the start, one can still be missing.
  diskSearch: {
    isSettled: false,
    requests: () => [
      { to: null, request: create('/a') },
      { to: null, request: create('/b'), isDuringWrite: true },
    ],
  },
  refuses: ({ config }) => (config.variant === 'paper' ? 'zookeeper.scenario.paperUnchecked' : null),
  small: { servers: 3 },
  trials,
  stake,
};

export const models = [modelOf(model)];
