import type { StorySentence, WhatIf } from '../../../../engine/contract/story';
import { isShipped } from '../../../../engine/kernel/code';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { agreeAt, entryAt, lastIndex, lastPosition } from '../../model/log';
import { holds, type SafetyRule } from '../../model/rules';
import type { Raft, RaftContext } from '../../model/state';
import { contextOf, lacksOwnEntry, stableOf } from '../cluster';
import { newValue } from './buttons';
import { entryName } from './entry-name';
import type { Claim } from './kinds';
import { canCommit, committedIn, overviewOf } from './overview';
import { say } from './say';

// With `noOp: off`, whatever needs an entry of the leader's own term waits for the next write.

/** What a leader knows, if this rule holds it up until the next write. */
function heldUp(world: World<Raft>, id: ProcessId | null, rule: SafetyRule): RaftContext | null {
  const context = id === null ? null : contextOf(processOf(world, id));
  return context !== null && lacksOwnEntry(context) && holds(world.setup.rulesOff, rule) ? context : null;
}

/** Why a leader does not commit its last entry. An earlier leader may have committed it, and this one has not heard of that. */
export function whyEntryWaits(world: World<Raft>, id: ProcessId): StorySentence | null {
  const context = isShipped(world.setup) ? heldUp(world, id, 'commits-own-term') : null;
  if (context === null || !canCommit(world, id)) return null;
  const { log } = context.stable;
  const { index, term } = lastPosition(log);
  if (index <= context.commitIndex) return null;
  const values = { name: nameIn(world, id), ...entryName(entryAt(log, index)?.command, term) };
  const isCommitted = index <= committedIn(overviewOf(world), log);
  return unusual(say(isCommitted ? 'because.noOp.unknown' : 'because.noOp.entry', values));
}

/**
 * Another server has this leader's log and a newer entry. It could still win and commit that, until the leader commits one of its own.
 * A log that conflicts with the leader's is repaired without any write.
 */
export function whyFateIsOpen(world: World<Raft>, id: ProcessId): StorySentence | null {
  const own = isShipped(world.setup) ? heldUp(world, id, 'commits-own-term')?.stable : undefined;
  if (own === undefined || !canCommit(world, id)) return null;
  const end = lastIndex(own.log);
  const log = world.processes
    .map((server) => stableOf(server).log)
    .find((each) => lastPosition(each).term < own.term && lastIndex(each) > end && agreeAt(each, own.log, end));
  if (log === undefined) return null;
  const { index, term } = lastPosition(log);
  return unusual(say('because.noOp.open', entryName(entryAt(log, index)?.command, term)));
}

/** The parts of a claim with such a reason. The last screen keeps it, because nothing else explains the wait. */
export const untilWrite = (
  world: World<Raft>,
  leader: ProcessId,
  because: StorySentence,
): Pick<Claim, 'because' | 'next' | 'namesCause'> => ({
  because,
  next: ifWritten(world, leader),
  namesCause: true,
});

export const whyReadWaits = (world: World<Raft>, id: ProcessId | null): StorySentence | null =>
  heldUp(world, id, 'reads-after-own-commit') && id !== null && canCommit(world, id)
    ? unusual(say('because.noOp.read', { leader: nameIn(world, id) }))
    : null;

export const whyChangeWaits = (world: World<Raft>, id: ProcessId): StorySentence | null =>
  heldUp(world, id, 'changes-after-own-commit') && unusual(say('because.noOp.change'));

/** During a handover, the leader takes no writes. */
export function ifWritten(world: World<Raft>, id: ProcessId): WhatIf | null {
  const role = contextOf(processOf(world, id))?.role;
  return role?.type === 'leader' && role.heir === null
    ? { asks: say('ask.writes'), commands: [`${nameIn(world, id)} set x ${newValue(world)}`] }
    : null;
}
