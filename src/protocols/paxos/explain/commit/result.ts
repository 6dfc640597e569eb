import type { Result } from '../../../../engine/contract/result';
import type { Claim, Past } from '../../../../engine/contract/story';
import { last } from '../../../../engine/kernel/vector';
import { isRunning } from '../../../../engine/kernel/world';
import type { PaxosCommit } from '../../model/commit/state';
import { say } from '../story/parts';
import { isInDoubt } from './group';

/** How the transfer has ended. Null while a participant that runs is in doubt. */
export function result({ head: { world } }: Past<PaxosCommit>, lastClaim: Claim): Result | null {
  const participants = world.processes.filter(({ id }) => world.setup.config.participants.includes(id));
  const outcomes = participants.flatMap(({ disk }) => disk.stable.outcome ?? []);
  const [outcome, other] = new Set(outcomes);
  if (last(world.requests)?.request.type !== 'transfer' || outcome === undefined || other !== undefined) return null;
  if (participants.some((each) => isRunning(each) && isInDoubt(each))) return null;
  if (participants.length === 1 || outcomes.length < participants.length)
    return { says: say('outcome.transfer', { state: outcome }), because: lastClaim.says, includesFate: true };
  const kind = `all.${outcome}`;
  const because = lastClaim.kind === kind ? lastClaim.because : say(`because.${kind}`);
  return { says: say(`claim.${kind}`, { count: participants.length }), because, includesFate: true };
}
