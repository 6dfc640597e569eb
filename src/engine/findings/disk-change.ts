import type { ProtocolEntry } from '../contract/entry';
import { isToken, type Place, type StorySentence, type Token } from '../contract/story';
import type { Translate } from '../i18n/translator';
import type { ProcessId } from '../kernel/ids';
import { worldAt } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import { nameIn, processOf } from '../kernel/world';
import type { AnyTrace, AnyWorld } from '../runs/any-trace';
import { describeDisk } from '../story/describe-disk';
import type { FoundRun } from './found-run';

export type Done = Pick<FoundRun['run']['acts'][number], 'act' | 'step'>;
export type ShownDisk = Pick<Place, 'kept' | 'cells'>;

/** What a card shows on its disk. */
export const diskOf = ({ kept = [], cells }: Place): ShownDisk => ({
  kept,
  cells: cells.filter(({ where }) => where === 'disk'),
});

/** A sentence has room for the name that a card shortens. Empty if there is none. */
const longName = (part: StorySentence | Token, t: Translate): string =>
  isToken(part) || !part.quoteId ? '' : t(part.quoteId, part.values);

/** What only the second disk has, in the words of the card. For example, an epoch or an accepted value. */
export function addedTo(before: ShownDisk | undefined, after: ShownDisk | undefined, t: Translate): readonly string[] {
  const partsOf = ({ kept, cells = [] }: Partial<ShownDisk> = {}) => [
    ...(kept ?? []).flatMap((part) =>
      describeDisk({ kept: [part], cells: [] }, t).map((key) => ({ key, text: longName(part, t) || key })),
    ),
    ...cells.map(({ slot, label, called }) => ({
      text: called ? longName(called, t) || t(called) : label,
      key: `${slot} ${label}`,
    })),
  ];
  const old = partsOf(before).map(({ key }) => key);
  return partsOf(after).flatMap(({ key, text }) => (old.includes(key) ? [] : text));
}

/** Rules about the disk matter only if a crash comes before a write is done. Says what that write would have added. */
export function lostWrite(
  { story }: ProtocolEntry,
  trace: AnyTrace,
  { act, step }: Done,
  t: Translate,
): Sentence | null {
  if (act.type !== 'crash') return null;
  const [earlier, world] = [worldAt(trace, step - 1), worldAt(trace, step)];
  const [alive, dead] = [earlier, world].map((each) => processOf(each, act.process));
  if (!alive || !dead) return null;
  const write = alive.disk.next ?? alive.disk.writing;
  // Without a rule, a process can keep entries that it has not even begun to write.
  const unsaved = { kept: [], cells: story.place(alive, earlier).cells.filter(({ where }) => where === 'memory') };
  if (!write && unsaved.cells.length === 0) return null;
  const [before, after] = [dead.disk, write ?? dead.disk].map(({ stable }) =>
    diskOf(story.place({ ...dead, disk: { ...dead.disk, stable } }, world)),
  );
  const parts = [...new Set([after, unsaved].flatMap((each) => addedTo(before, each, t)))];
  // A block can have the name of the process whose vote it is. A sentence cannot quote that.
  const count = trace.setup.processes.some(({ name }) => parts.includes(name)) ? 0 : parts.length;
  return {
    id: write ? 'check.act.lostWrite' : 'check.act.lostEntries',
    values: { parts, count, name: nameIn(trace, act.process) },
  };
}

/** Why it matters that a process is cut off: what no other disk has. Null for any other act. */
export const loneWrite: typeof lostWrite = ({ story }, trace, { act, step }, t) => {
  const [id, second] = act.type === 'partition' ? act.groups.flat() : [];
  const world = worldAt(trace, step);
  const own = world.processes.find((each) => each.id === id);
  if (own === undefined || second !== undefined) return null;
  const cellsOf = (process: typeof own) => diskOf(story.place(process, world)).cells;
  const others = world.processes.filter((each) => each !== own).flatMap(cellsOf);
  const parts = addedTo({ kept: [], cells: others }, { kept: [], cells: cellsOf(own) }, t);
  return parts.length === 0 ? null : { id: 'check.act.loneWrite', values: { parts, name: nameIn(trace, own.id) } };
};

/** What a process has on its disk only in the second of two worlds. */
export function keptBy(
  { story }: ProtocolEntry,
  id: ProcessId,
  worlds: readonly AnyWorld[],
  t: Translate,
): readonly string[] {
  const [ours, theirs] = worlds.map((world) => {
    const process = processOf(world, id);
    return process && diskOf(story.place(process, world));
  });
  return addedTo(ours, theirs, t);
}
