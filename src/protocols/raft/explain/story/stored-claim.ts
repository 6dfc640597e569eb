import { isShipped } from '../../../../engine/kernel/code';
import { isSave } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import { isWrite } from '../../model/commands';
import { agreeAt, entryAt, lastIndex } from '../../model/log';
import type { Raft } from '../../model/state';
import { entryName } from './entry-name';
import type { Event } from './event';
import type { Claim } from './kinds';
import { overviewOf, reachesMajority } from './overview';
import { claimOf, fact } from './say';

/** Whether a follower's disk has finished a write, which lets its answer to the leader leave. */
export const answersAfterSave = (step: Step<Raft>): boolean =>
  isSave(step) && step.effects.some((effect) => effect.type === 'send' && effect.message.type === 'Appended');

/** The first follower has a client's write on disk. It only follows the plain request, so it never hides other news. */
export function toldStored({ world, actor }: Event, newsBefore: () => Claim | undefined): Claim | null {
  const { leader, voters } = overviewOf(world);
  const disk = processOf(world, actor)?.disk.stable;
  if (leader === null || disk === undefined || !voters.includes(actor) || !isShipped(world.setup)) return null;
  const { log, term } = leader.context.stable;
  const index = lastIndex(log);
  const command = entryAt(log, index)?.command;
  if (!isWrite(command) || index <= leader.context.commitIndex || !agreeAt(disk.log, log, index)) return null;
  const before = newsBefore();
  if (before?.kind !== 'act.request' || before.because?.isUnusual || !reachesMajority(world, leader.id)) return null;
  const values = { name: nameIn(world, actor), ...entryName(command, term) };
  return claimOf('stores', actor, values, { because: fact('because.stores'), about: about(actor, leader.id) });
}
