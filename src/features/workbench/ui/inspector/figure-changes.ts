import type { ProcessFigure } from '../../../../engine/contract/describe';

/** One line of the state table. */
export interface FieldRow {
  readonly key: string;
  /** Null if the field has disappeared. */
  readonly value: string | null;
  /** The value before the step, or null if the field is new. */
  readonly previous: string | null;
}

export const isChanged = ({ value, previous }: FieldRow): boolean => value !== previous;

type Fields = ProcessFigure['fields'];
type Figure = Pick<ProcessFigure, 'state' | 'phase' | 'fields'>;

/** Compares the fields of a process before and after a step. Fields that have disappeared come last. */
export function fieldRows(before: Fields | null, after: Fields): readonly FieldRow[] {
  const earlier = new Map((before ?? after).map(({ key, value }) => [key, value]));
  const rows = after.map(({ key, value }) => ({ key, value, previous: earlier.get(key) ?? null }));
  for (const { key } of after) earlier.delete(key);
  return [...rows, ...Array.from(earlier, ([key, previous]) => ({ key, value: null, previous }))];
}

/** The fields of two figures that differ, its state and phase first. */
export function figureChanges(before: Figure | null, after: Figure): readonly FieldRow[] {
  return fieldRows(before === null ? null : allFields(before), allFields(after)).filter(isChanged);
}

function allFields({ state, phase, fields }: Figure): Fields {
  const known = new Set(fields.map(({ key }) => key));
  const heads = [
    { key: 'state', value: state },
    { key: 'phase', value: phase ?? '' },
  ].filter(({ key, value }) => value !== '' && !known.has(key));
  return [...heads, ...fields];
}
