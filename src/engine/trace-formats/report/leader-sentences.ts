import type { LogEntry, LogRow } from '../../contract/story';
import type { ProcessId } from '../../kernel/ids';
import { worldAt } from '../../kernel/run';
import type { Sentence } from '../../kernel/sentence';
import { last } from '../../kernel/vector';
import { nameIn } from '../../kernel/world';
import type { StepRange } from '../step-range';
import type { ReportedRun } from './reported-run';

/** Who leads at the end of the run, and what has become of the last write of the range. Null if no leader can commit. */
export function leaderSentences(
  run: ReportedRun,
  { from }: StepRange,
): { readonly leader: ProcessId; readonly leads: Sentence; readonly write: Sentence | null } | null {
  const { story } = run.entry;
  const { world } = run.trace.head;
  // A leader without a quorum keeps its role for a while, but no timed period has its name.
  const { values, isUntimed } = story.period(world);
  const leader = world.processes.find(({ id }) => nameIn(world, id) === values.name);
  if (leader?.status !== 'up' || story.place(leader, world).role !== 'leads') return null;
  if (isUntimed && !story.canCommit?.(leader, world)) return null;
  const leads = { id: 'export.report.title.leads', values: { epoch: 'none', term: 'none', ...values } };
  return { leader: leader.id, leads, write: lastWrite(run, leader.id, from) };
}

/** The answer to a client does not say whether a write has survived, so this follows its entry. */
function lastWrite({ trace, entry: { story }, words }: ReportedRun, leader: ProcessId, from: number): Sentence | null {
  const request = last(trace.head.world.requests);
  if (request === undefined || request.step < from) return null;
  const rowsAt = (step: number): readonly LogRow[] => story.logs?.(worldAt(trace, step)).rows ?? [];
  const [before, after] = [request.step - 1, request.step].map((step) =>
    rowsAt(step).find(({ id }) => id === request.target),
  );
  const written = after?.entries.at(-1);
  if (!before || !after || !written || lengthOf(after) <= lengthOf(before)) return null;
  const slot = lengthOf(after) - 1;
  const rows = rowsAt(trace.steps.length - 1);
  if (rows.some((row) => row.id === leader && firstSlot(row) > slot)) return null;
  const holders = rows.filter((row) => entryAt(row, slot)?.command === written.command);
  const own = holders.find(({ id }) => id === leader);
  if (own && !entryAt(own, slot)?.committed) return null;
  const fate = own ? 'committed' : holders.length === 0 ? 'lost' : 'missing';
  return {
    id: 'export.report.title.write',
    values: { fate, write: written.called ? words(written.called) : written.command },
  };
}

const firstSlot = ({ snapshot }: LogRow): number => snapshot?.length ?? 0;
const lengthOf = (row: LogRow): number => firstSlot(row) + row.entries.length;
const entryAt = (row: LogRow, slot: number): LogEntry | null => row.entries[slot - firstSlot(row)] ?? null;
