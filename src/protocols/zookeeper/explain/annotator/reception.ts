import type { Reception } from '../../../../engine/contract/annotator';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { arrivalIn } from '../../../../engine/kernel/run';
import { deedsIn } from '../../../shared/narration';
import { supportersOfProposal } from '../../model/election/election';
import { startsEpoch } from '../../model/zxid';
import { type ServerStep, statesAround } from './server-step';

const ignoringRules: ReadonlySet<string> = new Set([
  'round-older',
  'ballot-not-counted',
  'ack-late',
  'ack-out-of-turn',
]);

/** A vote is needless only if its receiver does not adopt it, count it or answer it. */
export function reception(context: ServerStep): Reception | null {
  const arrival = arrivalIn(context.step);
  if (arrival?.message.type !== 'NOTIFICATION' && arrival?.message.type !== 'ACK') return null;
  const names = deedsIn(context.step).map(({ name }) => name);
  if (names.some((name) => ignoringRules.has(name))) return 'ignored';
  const isAnswered = context.step.effects.some(({ type }) => type === 'send' || type === 'dial');
  if (isAnswered || names.some((name) => name !== 'vote-kept')) return 'used';
  // No quorum counts the answer to UPTODATE, or the ACK of an observer.
  if (arrival.message.type === 'ACK') return startsEpoch(arrival.message.zxid) ? 'ignored' : null;
  if (names.length === 0) return 'needless';
  // The user's order of votes can later prefer one that has lost here, and then this ballot counts.
  return context.trace.setup.code || changesCount(context, arrival.from) ? 'used' : 'needless';
}

function changesCount(context: ServerStep, from: ProcessId): boolean {
  const states = statesAround(context) ?? [];
  const [counted, counts] = states.map(({ election }) => supportersOfProposal(election).includes(from));
  return counted !== counts;
}
