import type { Translate } from '../../i18n/translator';
import type { Sentence } from '../../kernel/describe';
import type { ProtocolEntry } from '../../kernel/entry';
import type { ProcessId } from '../../kernel/ids';
import type { Facts } from '../../kernel/protocol';
import { worldAt } from '../../kernel/run';
import type { Cell } from '../../kernel/story';
import { at, toArray } from '../../kernel/vector';
import { nameIn, processOf } from '../../kernel/world';
import type { AnyTrace } from '../../player/contract';
import { tell } from '../../story/telling';
import { describeDisk } from '../story/stage/describe-card';
import { type Decision, knownSentence } from './decision';
import { actSentence, keyOf, type Line, type Row, withPlaces } from './written-run';

type Told = Pick<Line, 'says' | 'because'>;

const said = (id: string, values: Facts = {}): Sentence => ({ id: `check.decided.${id}`, values });

/** Three moments of a run: before the deciding step, that step, and when the first process knows the outcome. */
export function decidedRows(entry: ProtocolEntry, trace: AnyTrace, decision: Decision, t: Translate): readonly Row[] {
  const { step, known, other } = decision;
  const before = other === null ? said('always') : said('before', { outcome: other.outcome });
  const deciding = stepTold(entry, trace, decision, t);
  const lines: readonly Line[] = [
    { step: step - 1, kind: 'news', says: before, because: null },
    ...(deciding === null ? [] : [{ step, kind: 'act', ...deciding } as const]),
    { step: known, kind: 'news', says: knownSentence(decision, trace), because: null },
  ];
  return withPlaces(lines, entry, trace, known);
}

/** The deciding step in plain words. The narration of an act says “you”, but the checker may have made this run. */
function stepTold(entry: ProtocolEntry, trace: AnyTrace, { step, outcome }: Decision, t: Translate): Told | null {
  const done = at(trace.steps, step);
  if (done === undefined) return null;
  const alone = (says?: Sentence | null): Told | null => (says ? { says, because: null } : null);
  const { occurrence } = done;
  if (occurrence.type === 'act') return alone(actSentence(entry, trace, { act: occurrence.act, step }));
  const written = outcome === 'kept' ? writtenIn(entry, trace, step, occurrence.process) : null;
  if (written !== null) return written;
  // The story is plainer, but it can tell a result instead of the event: “x is chosen.”
  const told = toArray(tell(trace, entry.story).scenes).find((scene) => scene.step === step)?.claim;
  if (told?.says.values.name === nameIn(trace, occurrence.process)) return { says: told.says, because: told.because };
  const saved =
    occurrence.type === 'event' && occurrence.event.kind === 'synced'
      ? savedIn(entry, trace, step, occurrence.process, t)
      : null;
  return alone(saved ?? entry.portrait.narrate(trace, done)[0]);
}

/** What a disk has besides its log, if this step has changed that. For example, an epoch. */
function savedIn({ story }: ProtocolEntry, trace: AnyTrace, step: number, actor: ProcessId, t: Translate) {
  const [before = [], after = []] = [step - 1, step].map((when) => {
    const world = worldAt(trace, when);
    const process = processOf(world, actor);
    return process && describeDisk({ ...story.place(process, world), cells: [] }, t);
  });
  const parts = after.filter((part) => !before.includes(part));
  return parts.length === 0 ? null : said('saved', { name: nameIn(trace, actor), parts });
}

/** The entry that reaches the disk of a process in this step, and who has it by then. Null if none does. */
function writtenIn({ story }: ProtocolEntry, trace: AnyTrace, step: number, actor: ProcessId): Told | null {
  const disksAt = (when: number) => {
    const world = worldAt(trace, when);
    const logs = world.processes.map((process) => [process.id, story.place(process, world).cells] as const);
    return new Map(logs.map(([id, cells]) => [id, cells.filter(({ where }) => where === 'disk')]));
  };
  const [before, after] = [disksAt(step - 1), disksAt(step)];
  const has = (cells: readonly Cell[] | undefined, cell: Cell) => cells?.some((each) => keyOf(each) === keyOf(cell));
  const fresh = after.get(actor)?.findLast((cell) => cell.writes !== undefined && !has(before.get(actor), cell));
  if (fresh?.writes === undefined) return null;
  const names = [...after].filter(([, cells]) => has(cells, fresh)).map(([id]) => nameIn(trace, id));
  return {
    says: said('written', { name: nameIn(trace, actor), write: fresh.writes }),
    because: said('copies', { names, isMajority: names.length > after.size / 2 }),
  };
}
