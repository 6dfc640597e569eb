import { milliseconds, type ProcessId } from '../../../../engine/kernel/ids';
import type { ConnectionEvent } from '../../../../engine/kernel/protocol';
import { shipment } from '../data/database';
import { oldestCut } from '../data/log-files';
import { changeRole, hearLeader, learnerOf, leave, owe, send } from '../learner-role';
import type { Arrival, Packet } from '../messages';
import type { LearnerRole, ServerContext } from '../state';
import { because, initTime, isInForce, know, persist, startTimer, stopTimer, type Turn } from '../turn';
import { epochOf, noZxid, shortZxid, zxidOf } from '../zxid';

/** The pause between connection attempts in milliseconds, and their maximum number (Learner.connectToLeader). */
export const retryPause = 100;

const maxTries = 5;

/** Starts to follow or observe the elected leader (Learner.connectToLeader). */
export function joinLeader(turn: Turn): void {
  const leader = turn.context.currentVote.leader;
  const role: LearnerRole = {
    type: 'learner',
    leader,
    connection: null,
    isClosed: false,
    tries: 1,
    epoch: epochOf(noZxid),
    syncMode: null,
    writesLog: false,
    needsSnapshot: true,
    unlogged: [],
    committed: [],
    lastReceived: noZxid,
    owed: [],
    accepted: false,
    // The ACK of NEWLEADER covers these old entries. No leader waits for an ACK of each one.
    acked: turn.context.stable.history.length,
  };
  know(turn, { role });
  stopTimer(turn, 'notification');
  stopTimer(turn, 'finalize');
  // This one limit applies to all connection attempts together.
  startTimer(turn, 'readTimeout', initTime(turn.context));
  dial(turn, leader);
}

const dial = (turn: Turn, to: ProcessId): void => {
  turn.effects.push({ type: 'dial', to, channel: 'quorum', timeout: milliseconds(initTime(turn.context)) });
};

/**
 * The connection failed. Try again a few times. The leader might still be in its own election and not accept
 * connections yet.
 */
export function retryLater(turn: Turn): void {
  const { tries } = learnerOf(turn.context);
  if (tries >= maxTries) return leave(turn, 'leaderUnreachable', {});
  changeRole(turn, { tries: tries + 1 });
  startTimer(turn, 'reconnect', retryPause);
}

export const retry = (turn: Turn): void => dial(turn, learnerOf(turn.context).leader);

/**
 * Connected: register with the accepted epoch (Learner.registerWithLeader). The leader needs it to choose an epoch that
 * this server can still promise.
 */
export function register(turn: Turn, { connection }: Extract<ConnectionEvent<'quorum'>, { type: 'connected' }>): void {
  const { isObserver, stable } = turn.context;
  // A connection from an earlier attempt can open late. Close it, because one is enough.
  if (learnerOf(turn.context).connection !== null) {
    turn.effects.push({ type: 'hangUp', connection });
    return;
  }
  changeRole(turn, { connection });
  send(turn, { type: isObserver ? 'OBSERVERINFO' : 'FOLLOWERINFO', zxid: zxidOf(stable.acceptedEpoch, 0) });
  startTimer(turn, 'readTimeout', initTime(turn.context));
}

/** LEADERINFO: promise the new epoch only once, and write the promise to disk before answering. */
export function acceptEpoch(turn: Turn, { message }: Arrival<'LEADERINFO'>): void {
  const { stable, lastProcessed } = turn.context;
  const proposed = epochOf(message.zxid);
  const facts = {
    proposed,
    accepted: stable.acceptedEpoch,
    current: stable.currentEpoch,
    lastZxid: shortZxid(lastProcessed),
  };
  hearLeader(turn);
  // The server has promised to ignore older leaders. A newer one might already have committed transactions.
  if (proposed < stable.acceptedEpoch && isInForce(turn, 'epoch-promise')) {
    because(turn, 'epoch-too-old', facts);
    return leave(turn, 'staleEpoch', { proposed, accepted: stable.acceptedEpoch });
  }
  changeRole(turn, { epoch: proposed });
  if (proposed <= stable.acceptedEpoch) {
    because(turn, 'epoch-not-newer', facts);
    // A server promises an epoch only once, so this answer must not count for a second leader of the same epoch.
    const currentEpoch = isInForce(turn, 'epoch-promise') ? -1 : stable.currentEpoch;
    return send(turn, epochAck(turn.context, currentEpoch));
  }
  because(turn, 'epoch-accepted', facts);
  // If ACKEPOCH left before the promise is on disk, a crash in between could give two leaders the same epoch.
  persist(turn, { acceptedEpoch: proposed });
  owe(turn, epochAck(turn.context, stable.currentEpoch), 'accepted-epoch-on-disk');
}

function epochAck(context: ServerContext, currentEpoch: number): Packet {
  const { lastProcessed, stable, config } = context;
  const history = config.variant === 'paper' && { history: shipment(context) };
  const ack = { type: 'ACKEPOCH', zxid: lastProcessed, currentEpoch, ...history } as const;
  return config.safeTruncation ? { ...ack, oldestCut: oldestCut(stable) } : ack;
}
