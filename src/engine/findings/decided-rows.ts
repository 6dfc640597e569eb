import type { ProtocolEntry } from '../contract/entry';
import type { Cell } from '../contract/story';
import type { Translate } from '../i18n/translator';
import { isSave, worldAt } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import { at, toArray } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { tell } from '../story/telling';
import { type Decision, knownSentence, said } from './decision';
import { addedTo, diskOf, type ShownDisk } from './disk-change';
import { plain } from './words';
import { actSentence, keyOf, type Line, type Row, withPlaces } from './written-run';

type Told = Pick<Line, 'says' | 'because'>;

/** Three moments of a run: before the deciding step, that step, and when the first process knows the outcome. */
export function decidedRows(entry: ProtocolEntry, trace: AnyTrace, decision: Decision, t: Translate): readonly Row[] {
  const { step, known, other } = decision;
  const before = other === null ? said('always') : said('before', { outcome: other.outcome });
  const deciding = stepTold(entry, trace, decision, t);
  const lines: readonly Line[] = [
    { step: step - 1, kind: 'news', says: before, because: null, actors: [] },
    ...(deciding === null ? [] : [{ step, kind: 'act', ...deciding, actors: [] } as const]),
    { step: known, kind: 'news', says: knownSentence(decision, trace), because: null, actors: [] },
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
  const name = nameIn(trace, occurrence.process);
  const [before, after] = [disksAt(entry, trace, step - 1), disksAt(entry, trace, step)];
  const written = outcome === 'kept' ? writtenIn(before, after, name) : null;
  if (written !== null) return written;
  // The story is plainer, but it can tell a result instead of the event: “x is chosen.”
  const told = toArray(tell(trace, entry.story).scenes).find((scene) => scene.step === step)?.claim;
  const saved = isSave(done) ? savedIn(before, after, name, t) : null;
  const { process } = occurrence;
  const isResult = told?.actor === null && told.about.some((each) => each.type === 'process' && each.id === process);
  if (told === undefined || (told.actor !== process && !isResult))
    return alone(saved ?? entry.portrait.narrate(trace, done)[0]);
  if (saved === null || !isResult) return { says: told.says, because: told.because };
  return { says: told.says, because: plain(`${t(saved)} ${t(told.because ?? '')}`) };
}

type Disks = ReadonlyMap<string, ShownDisk>;

/** What the cards show on the disks, by the names of the processes. */
function disksAt({ story }: ProtocolEntry, trace: AnyTrace, step: number): Disks {
  const world = worldAt(trace, step);
  return new Map(world.processes.map((process) => [nameIn(trace, process.id), diskOf(story.place(process, world))]));
}

/** What this step has added to a disk. */
function savedIn(before: Disks, after: Disks, name: string, t: Translate): Sentence | null {
  const parts = addedTo(before.get(name), after.get(name), t);
  return parts.length === 0 ? null : { id: 'check.decided.saved', values: { name, parts } };
}

/** The entry that reaches the disk of a process in this step, and who has it by then. Null if none does. */
function writtenIn(before: Disks, after: Disks, name: string): Told | null {
  const has = (disks: Disks, who: string, cell: Cell) =>
    disks.get(who)?.cells.some((each) => keyOf(each) === keyOf(cell));
  const fresh = after.get(name)?.cells.findLast((cell) => cell.writes !== undefined && !has(before, name, cell));
  if (fresh?.writes === undefined) return null;
  const names = [...after.keys()].filter((who) => has(after, who, fresh));
  return {
    says: said('written', { name, write: fresh.writes }),
    because: said('copies', { names, isMajority: names.length > after.size / 2 }),
  };
}
