import { type Instant, milliseconds } from '../../kernel/ids';
import type { Mark } from '../exchange-types';
import { addRow, type Draft } from './draft';
import { labelText } from './label-text';
import { areApart, type MarkForm, markBoxes, markForms } from './mark-boxes';
import { canFollow, fix, fixAll, occupy, openRows } from './order';
import { isAct, type MarkRow, type PlacedMark } from './rows';

/** No two steps share an instant, so the acts of one click are a little apart. */
const sameMoment = milliseconds(0.1);

/** A lane of several processes shows only what can be seen from outside, such as the timeout of a session. */
const outwardKinds: ReadonlySet<Mark['kind']> = new Set(['request', 'answer', 'error', 'fault', 'timeout']);

export function showsMark({ trackOf, showsAll }: Draft, { process, kind, isRepeated }: Mark): boolean {
  const track = trackOf.get(process);
  return track !== undefined && (showsAll || !isRepeated) && (track.processes.length === 1 || outwardKinds.has(kind));
}

/** Puts a mark into a row of similar ones, or into a new row. */
export function placeMark(draft: Draft, mark: Mark, at: Instant): void {
  const { kind, says } = mark;
  const track = draft.trackOf.get(mark.process);
  if (track === undefined) return;
  const isWall = kind === 'fault' || kind === 'repair';
  if (isWall) fixAll(draft);
  const label = labelText(says, draft.t);
  const forms = markForms(draft, { label, kind });
  const placed = ({ lines, width }: MarkForm): PlacedMark => ({ step: draft.step, track, kind, label, lines, width });
  const formIn = ({ lineCount, marks }: MarkRow): PlacedMark | undefined =>
    forms.map(placed).find((form) => form.lines.length <= lineCount && areApart(markBoxes(draft, [...marks, form])));
  const row =
    similarRows(draft, mark, at).find((each) => canFollow(draft, each, track.last) && formIn(each)) ??
    addRow<MarkRow>(draft, {
      type: 'marks',
      at,
      first: mark,
      marks: [],
      lineCount: forms[0].lines.length,
    });
  row.marks.push(formIn(row) ?? placed(forms[0]));
  occupy(draft, row, track);
  fix(draft, row);
  changeLife(draft, mark, row);
  if (isAct(kind)) draft.ceiling = row.position;
  if (!isWall) return;
  draft.wall = row.position;
  for (const { folded } of draft.tracks) folded.clear();
}

export function changeLife({ trackOf, step }: Draft, { process, life }: Mark, row: MarkRow | null): void {
  const track = trackOf.get(process);
  if (life && track?.processes.length === 1) track.lives.push({ step, row, life });
}

/** The rows with an equal mark, and then those with the same sentence. An act joins only one of the same moment. */
function similarRows(draft: Draft, { kind, says }: Mark, at: Instant): readonly MarkRow[] {
  if (isAct(kind)) {
    const last = draft.rows.at(-1);
    return last?.type === 'marks' && last.first.kind === kind && at - last.at < sameMoment ? [last] : [];
  }
  const { fullText } = labelText(says, draft.t);
  const rows = openRows(draft).filter((row): row is MarkRow => row.type === 'marks' && !isAct(row.first.kind));
  const equal = rows.filter(({ marks }) => marks.some(({ label }) => label.fullText === fullText));
  // Side by side, two leaders or two answers would seem to be of the same moment.
  if (kind === 'role' || kind === 'answer') return equal;
  return [...equal, ...rows.filter(({ first }) => first.says.id === says.id)];
}
