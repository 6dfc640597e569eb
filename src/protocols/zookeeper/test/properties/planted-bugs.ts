import type { ProcessEvent, Protocol } from '../../../../engine/kernel/protocol';
import { eventName } from '../../../../engine/kernel/run';
import { take } from '../../../../engine/kernel/vector';
import { isRead } from '../../model/broadcast/requests';
import type { ServerEvent } from '../../model/guards';
import { zookeeper } from '../../model/protocol';
import type { SafetyRule } from '../../model/rules';
import type {
  LeaderRole,
  LearnerRole,
  ServerContext,
  ServerSnapshot,
  ZooKeeper,
  ZooKeeperConfig,
} from '../../model/state';
import type { ZooKeeperEffect } from '../../model/turn';

type ZooKeeperProtocol = Protocol<ZooKeeper>;
type Event = ProcessEvent<ZooKeeper>;
type Step = ZooKeeperProtocol['step'];
type Outcome = ReturnType<Step>;

const stepping = (step: Step): ZooKeeperProtocol => ({ ...zookeeper, step });

/** In some steps the server has the wrong configuration or ignores a rule. */
const believing = (
  isWhen: (state: ServerSnapshot, event: Event) => boolean,
  wrong: (context: ServerContext) => Partial<Pick<ServerContext, 'config' | 'rulesOff'>>,
): ZooKeeperProtocol =>
  stepping((state, event) => {
    if (!isWhen(state, event)) return zookeeper.step(state, event);
    const { context } = state;
    const [next, effects] = zookeeper.step({ ...state, context: { ...context, ...wrong(context) } }, event);
    const { config, rulesOff } = context;
    return [{ ...next, context: { ...next.context, config, rulesOff } }, effects];
  });

/** The server ignores a safety rule when it handles one of these events. */
const breaking = (rule: SafetyRule, ...names: readonly ServerEvent['type'][]): ZooKeeperProtocol =>
  believing(
    (_, event) => names.some((name) => name === eventName(event)),
    () => ({ rulesOff: [rule] }),
  );

/** A leader has the wrong configuration in one phase. */
const misreading = (phase: string, change: (context: ServerContext) => Partial<ZooKeeperConfig>): ZooKeeperProtocol =>
  believing(
    ({ value }) => 'leading' in value && value.leading === phase,
    (context) => ({ config: { ...context.config, ...change(context) } }),
  );

/** The server asks for the wrong effects. */
const asking = (
  change: (effects: readonly ZooKeeperEffect[], state: ServerSnapshot, event: Event) => readonly ZooKeeperEffect[],
): ZooKeeperProtocol =>
  stepping((state, event) => {
    const [next, effects] = zookeeper.step(state, event);
    return [next, change(effects, next, event)];
  });

const sends = (effect: ZooKeeperEffect, type: string): boolean =>
  effect.type === 'send' && effect.message.type === type;

const withRole = ([next, effects]: Outcome, role: Partial<LearnerRole> | Partial<LeaderRole>): Outcome => [
  { ...next, context: { ...next.context, role: { ...next.context.role, ...role } as ServerContext['role'] } },
  effects,
];

export interface Bug {
  readonly protocol: ZooKeeperProtocol;
  /** The problem after the recovery. Without it, the bug must break an invariant earlier. */
  readonly finds?: RegExp;
}

/** Mistakes that an implementation of the protocol could make, from the election to the broadcast. */
export const bugs: Readonly<Record<string, Bug>> = {
  // Election
  'a server that looks for a leader sends its vote only once': {
    protocol: asking((effects) =>
      effects.filter((effect) => effect.type !== 'startTimer' || effect.timer !== 'notification'),
    ),
    finds: /does not come to work as one/,
  },
  'a follower does not answer a server that looks for a leader': {
    protocol: asking((effects, { value }, event) =>
      'following' in value && eventName(event) === 'NOTIFICATION'
        ? effects.filter((effect) => !sends(effect, 'NOTIFICATION'))
        : effects,
    ),
    finds: /does not come to work as one/,
  },
  'a server that restarts takes the epoch that it promised for its current epoch': {
    protocol: {
      ...zookeeper,
      boot: (input) =>
        zookeeper.boot({ ...input, stable: { ...input.stable, currentEpoch: input.stable.acceptedEpoch } }),
    },
  },
  // Discovery
  'a server forgets the promised epoch when it restarts': {
    protocol: {
      ...zookeeper,
      boot: (input) =>
        zookeeper.boot({ ...input, stable: { ...input.stable, acceptedEpoch: input.stable.currentEpoch } }),
    },
  },
  'a follower promises an epoch before the promise is on disk': {
    protocol: breaking('accepted-epoch-on-disk', 'LEADERINFO'),
  },
  'a leader announces its epoch before the promise is on disk': {
    protocol: breaking('accepted-epoch-on-disk', 'FOLLOWERINFO'),
  },
  // Synchronization
  'a follower acknowledges NEWLEADER before its disk has the history': {
    protocol: stepping((state, event) => {
      const outcome = zookeeper.step(state, event);
      const { role } = outcome[0].context;
      if (eventName(event) !== 'NEWLEADER' || role?.type !== 'learner' || role.connection === null) return outcome;
      const { leader: to, connection } = role;
      const acks = role.owed.map(({ packet }) => ({ type: 'send', to, connection, message: packet }) as const);
      const [next, effects] = withRole(outcome, { owed: [] });
      return [next, [...effects, ...acks]];
    }),
  },
  'a leader counts every ACK of NEWLEADER, whatever the weight, even from observers': {
    protocol: misreading('synchronization', ({ self, config: { voters, observers } }) => ({
      groups: null,
      voters: [self, ...observers, ...voters.filter((id) => id !== self)].slice(0, voters.length),
    })),
  },
  'a leader skips the first missing transaction of a follower': {
    protocol: asking((effects) => {
      if (!effects.some((effect) => sends(effect, 'DIFF'))) return effects;
      const first = effects.find((effect) => sends(effect, 'PROPOSAL'));
      const zxid = first?.type === 'send' && 'zxid' in first.message ? first.message.zxid : null;
      return effects.filter(
        (effect) => effect.type !== 'send' || !('zxid' in effect.message) || effect.message.zxid !== zxid,
      );
    }),
  },
  'a new follower does not get the open proposals': {
    protocol: asking((effects) => {
      if (!effects.some((effect) => sends(effect, 'NEWLEADER'))) return effects;
      const committed = effects.flatMap((effect) =>
        effect.type === 'send' && effect.message.type === 'COMMIT' ? [effect.message.zxid] : [],
      );
      return effects.filter(
        (effect) =>
          effect.type !== 'send' || effect.message.type !== 'PROPOSAL' || committed.includes(effect.message.zxid),
      );
    }),
  },
  'a follower drops proposals that arrive before UPTODATE': {
    protocol: stepping((state, event) => {
      const { role } = state.context;
      if (eventName(event) !== 'UPTODATE' || role?.type !== 'learner') return zookeeper.step(state, event);
      return zookeeper.step(withRole([state, []], { unlogged: [], committed: [] })[0], event);
    }),
  },
  'a follower believes that everything before UPTODATE is committed': {
    protocol: stepping((state, event) => {
      const [next, effects] = zookeeper.step(state, event);
      if (eventName(event) !== 'UPTODATE') return [next, effects];
      return [{ ...next, context: { ...next.context, committed: next.context.stable.history.length } }, effects];
    }),
  },
  // Broadcast
  'a leader counts servers before it commits, although they have weights': {
    protocol: misreading('broadcast', () => ({ groups: null })),
  },
  'a leader continues the zxids of the previous epoch': {
    protocol: stepping((state, event) => {
      const outcome = zookeeper.step(state, event);
      const isNew = outcome[1].some((effect) => effect.type === 'reach' && effect.milestone === 'epochEstablished');
      return isNew ? withRole(outcome, { lastProposed: state.context.lastProcessed }) : outcome;
    }),
  },
  'a leader acknowledges its own proposal before it is on disk': {
    protocol: breaking('log-before-ack', 'request', 'REQUEST'),
  },
  'a follower acknowledges a proposal before it is on disk': {
    protocol: breaking('log-before-ack', 'PROPOSAL'),
  },
  'a leader does not notice that it has lost its quorum': {
    protocol: believing(
      (_, event) => eventName(event) === 'tick',
      ({ self, config }) => ({ config: { ...config, groups: null, voters: [self] } }),
    ),
    finds: /does not come to work as one/,
  },
  'a disk loses the last entry of the log': {
    protocol: {
      ...zookeeper,
      boot(input) {
        const { stable } = input;
        const { history, snapshot } = stable;
        const kept = Math.max(snapshot.length, history.length - 1);
        return zookeeper.boot({ ...input, stable: { ...stable, history: take(history, kept) } });
      },
    },
  },
  'a leader answers a write when it proposes it': {
    protocol: stepping((state, event) => {
      const [next, effects] = zookeeper.step(state, event);
      const proposal = effects.find((effect) => effect.type === 'send' && effect.message.type === 'PROPOSAL');
      const isWrite = event.kind === 'request' && !isRead(event.request);
      if (!isWrite || proposal?.type !== 'send' || proposal.message.type !== 'PROPOSAL') return [next, effects];
      const result = { error: null, zxid: proposal.message.zxid, value: null };
      return [next, [...effects, { type: 'reply', request: event.id, result }]];
    }),
    finds: /is not in the log/,
  },
};
