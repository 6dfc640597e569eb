import type { Act, Refusal } from './act';
import type { MessageId } from './ids';
import { findInFlight, runningTimer } from './intervene';
import { isFactor, runLimits, wasFactor } from './limits';
import { lossesOf, mostForgotten } from './losses';
import type { Protocol, ProtocolTypes } from './protocol';
import { hasEarlier } from './revision';
import { isRunning, processOf, type Setup, type World } from './world';

/** Returns why the world refuses an act, or null if the act is possible. */
export function refusal<P extends ProtocolTypes>(world: World<P>, act: Act<P>): Refusal | null {
  const named =
    'process' in act
      ? [act.process]
      : 'from' in act
        ? [act.from, act.to]
        : act.type === 'heal'
          ? act.who
          : act.type === 'partition'
            ? act.groups.flat()
            : [];
  if (named.some((id) => processOf(world, id) === undefined)) return 'noSuchProcess';
  if ('from' in act && act.from === act.to) return 'sameProcess';
  const isUnchecked = hasEarlier(world.setup, 'unchecked-acts');
  if ('factor' in act && !(isUnchecked ? wasFactor : isFactor)(act.factor)) return 'outOfRange';
  if (act.type === 'loss' && !(act.share >= 0 && act.share < 1)) return 'outOfRange';
  if (act.type === 'delay' && !(act.by > 0 && Number.isFinite(act.by))) return 'outOfRange';
  if (act.type === 'timer' && !(act.after >= 0 && Number.isSafeInteger(world.now + act.after))) return 'outOfRange';
  if ('message' in act && findInFlight(world, act.message) === null) return 'noSuchMessage';
  const status = 'process' in act ? processOf(world, act.process)?.status : undefined;
  switch (act.type) {
    case 'delay':
    case 'deliverNow':
      // A packet that waits for a cut link has no arrival time that could change.
      return isHeld(world, act.message) ? 'heldByCut' : null;
    case 'duplicate':
      return isUnchecked || findInFlight(world, act.message)?.parcel.connection === null ? null : 'onStream';
    case 'start':
      return status === 'up' || status === 'paused' ? 'alreadyUp' : null;
    case 'crash':
      return status === 'up' || status === 'paused' ? null : 'alreadyDown';
    case 'die':
      return status === 'dead' ? 'alreadyDown' : null;
    case 'pause':
      return status === 'up' ? null : 'notUp';
    case 'resume':
      return status === 'paused' ? null : 'notPaused';
    case 'timer':
      return runningTimer(processOf(world, act.process), act.timer) === null ? 'noSuchTimer' : null;
    case 'request': {
      const process = processOf(world, act.process);
      return !isUnchecked && isRunning(process) && process.pending.length >= runLimits.unanswered
        ? 'tooManyRequests'
        : null;
    }
    default:
      return null;
  }
}

/** Returns why the protocol refuses the list of voters in an act, or null. */
export function refusalOfVoters<P extends ProtocolTypes>(
  { withVoters }: Protocol<P>,
  { config, processes }: World<P>['setup'],
  act: Act<P>,
): Refusal | null {
  if (act.type !== 'start' || act.voters === undefined) return null;
  if (withVoters === undefined) return 'noOwnVoters';
  const { process, voters } = act;
  const isList = voters.length > 0 && processes.filter(({ id }) => voters.includes(id)).length === voters.length;
  return isList && withVoters(config, process, voters) !== null ? null : 'badVoters';
}

/** Returns why a process cannot forget what the act names, or null. */
export function refusalOfLoss<P extends ProtocolTypes>(
  protocol: Protocol<P>,
  { processes }: Setup<P>,
  act: Act<P>,
): Refusal | null {
  if (act.type !== 'forget') return null;
  const kind = processes.find(({ id }) => id === act.process)?.kind;
  const loss = lossesOf(protocol, kind).find(([name]) => name === act.what)?.[1];
  if (loss === undefined) return 'noSuchLoss';
  const { count = 1 } = act;
  const most = loss.plural === undefined ? 1 : mostForgotten;
  return Number.isInteger(count) && count >= 1 && count <= most ? null : 'outOfRange';
}

const isHeld = <P extends ProtocolTypes>(world: World<P>, id: MessageId): boolean =>
  world.links.some((row) => row.some((link) => link.held.some((item) => item.id === id)));
