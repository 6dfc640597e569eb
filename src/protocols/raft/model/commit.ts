import { mapGet } from '../../../engine/kernel/persistent-map';
import { compact, entryAt, type Log, lastIndex, termAt } from './log';
import { holds } from './rules';
import { clientName, execute, noSessions } from './state-machine';
import { because, know, reach, reply, type Turn, write } from './turn';

/**
 * Figure 3.1, first rule for all servers: applies committed entries in order. Then it answers the clients that wait for
 * them.
 */
export function commitUpTo(turn: Turn, index: number): void {
  const from = turn.context.commitIndex;
  const to = Math.min(index, lastIndex(turn.context.stable.log));
  if (to <= from) return;
  for (let i = from + 1; i <= to; i++) apply(turn, i);
  reach(turn, 'committed', { index: to, entryTerm: termAt(turn.context.stable.log, to) });
  answerReads(turn);
  takeOwnSnapshot(turn);
}

function apply(turn: Turn, index: number): void {
  const { stable, waiting } = turn.context;
  const entry = entryAt(stable.log, index);
  if (entry === undefined) return;
  const { command } = entry;
  const { machine, result, rule } = execute(turn.context, index, command);
  know(turn, { commitIndex: index, machine });
  if (rule !== null && command.type === 'numbered')
    because(turn, rule, { client: clientName(command.client), number: command.number, index, ...result });
  if (command.type === 'members') reach(turn, 'membersChanged', { index, voters: command.members.voters });
  // A write is lost if its index has another entry, or if a newer entry comes before it: the terms in a log never decrease.
  const settled = waiting.filter((each) => each.index === index || (each.index > index && each.term < entry.term));
  if (settled.length === 0) return;
  know(turn, { waiting: waiting.filter((each) => !settled.includes(each)) });
  for (const { request, term } of settled)
    reply(turn, request, term === entry.term ? result : { error: 'LOST', value: null });
}

/** Some entries may be gone. Their clients keep waiting: a server with another copy can still lead and commit it (figure 3.7). */
export function truncatedTo(turn: Turn, before: Log, after: Log): void {
  const last = lastIndex(before);
  const term = termAt(before, last);
  if (term !== null && last > after.base.index && termAt(after, last) !== term) {
    let kept = Math.min(last, lastIndex(after));
    while (kept > after.base.index && termAt(before, kept) !== termAt(after, kept)) kept--;
    reach(turn, 'truncated', { first: kept + 1, last });
  }
}

/** Section 6.4, steps 4 and 5: a read whose index is known waits until the log is applied that far. */
export function answerReads(turn: Turn): void {
  const { reads, commitIndex, machine } = turn.context;
  const ready = reads.filter(({ request, index }) => request !== null && index !== null && index <= commitIndex);
  if (ready.length === 0) return;
  know(turn, { reads: reads.filter((read) => !ready.includes(read)) });
  for (const { request, key } of ready)
    if (request !== null) reply(turn, request, { error: null, value: mapGet(machine.data, key) ?? null });
}

/**
 * Each server decides alone when to take a snapshot (section 5.1). That is safe, because only committed entries
 * disappear.
 */
function takeOwnSnapshot(turn: Turn): void {
  const { config, stable, commitIndex, machine, rulesOff } = turn.context;
  if (config.snapshotAfter === null || commitIndex - stable.log.base.index < config.snapshotAfter) return;
  // Otherwise a server that starts with this snapshot would answer the next command of a client differently than the others.
  const snapshot = holds(rulesOff, 'sessions-in-snapshot') ? machine : { ...machine, sessions: noSessions };
  // One write for both. If a crash kept the shorter log without the snapshot, the dropped entries would be lost.
  write(turn, { log: compact(stable.log, commitIndex), snapshot });
  reach(turn, 'snapshotTaken', { index: commitIndex });
}

export function noteMajority(turn: Turn, index: number): void {
  because(turn, 'majority-has-entry', { index, term: termAt(turn.context.stable.log, index) });
  commitUpTo(turn, index);
}
