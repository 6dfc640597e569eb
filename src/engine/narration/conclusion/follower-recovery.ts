import type { LogEntry, Logs } from '../../contract/story';
import { isOutsideAssumptions } from '../../kernel/assumptions';
import { isShipped } from '../../kernel/code';
import type { ProcessId } from '../../kernel/ids';
import { worldAt } from '../../kernel/run';
import { toArray } from '../../kernel/vector';
import { nameIn } from '../../kernel/world';
import { workingLeader } from '../../story/standing';
import { winSince } from './election-result';
import { type Ending, endsOnDetail, type Headline, reworded, say } from './ending';

/** What a follower has found after its restart, if it had died before it knew that its newest entry was committed. */
export function followerRecovery(ending: Ending): Headline | null {
  const { past, entry } = ending;
  const { logs } = entry.story;
  const [fault, restart] = toArray(past.interventions).slice(-2);
  if (logs === undefined || restart?.act.type !== 'start' || fault === undefined) return null;
  const { process } = restart.act;
  if ((fault.act.type !== 'crash' && fault.act.type !== 'die') || fault.act.process !== process) return null;
  if (!isShipped(past.setup) || isOutsideAssumptions(past) || winSince(ending, fault.step) !== null) return null;
  const isRoutine = endsOnDetail(ending) || entry.story.elections?.replaces.includes(ending.lastClaim.kind);
  if (!isRoutine || workingLeader(past.head.world, entry.story) === null) return null;
  const before = entriesOf(logs(worldAt(past, fault.step - 1)), process);
  const newest = before.at(-1);
  const slot = before.length - 1;
  const now = entriesOf(logs(past.head.world), process)[slot];
  if (!newest || newest.committed || newest.isNoOp || !now?.committed || now.label !== newest.label) return null;
  const id = newest.where === 'disk' ? 'keptWrite' : 'gotAgain';
  return { claim: reworded(ending, 'recovery', say(id, { name: nameIn(past, process) }), say(`${id}.because`)) };
}

/** One for each slot. A slot that a snapshot has replaced is null, like a hole. */
function entriesOf({ rows }: Logs, process: ProcessId): readonly (LogEntry | null)[] {
  const row = rows.find(({ id }) => id === process);
  return [...Array.from({ length: row?.snapshot?.length ?? 0 }, () => null), ...(row?.entries ?? [])];
}
