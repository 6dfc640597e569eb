import type { Lecture } from './lecture';

/** A lecture in the editor, with what Undo and Redo bring back. */
export interface Draft {
  readonly lecture: Lecture;
  readonly past: readonly Lecture[];
  readonly future: readonly Lecture[];
  /** The field of the last change. Typing in one field is one change. */
  readonly field: string | null;
}

const longestHistory = 200;

export const draftOf = (lecture: Lecture): Draft => ({ lecture, past: [], future: [], field: null });

export const changed = (draft: Draft, lecture: Lecture, field: string | null): Draft => ({
  lecture,
  past: field !== null && field === draft.field ? draft.past : [...draft.past, draft.lecture].slice(-longestHistory),
  future: [],
  field,
});

export function undone(draft: Draft): Draft {
  const { lecture, past, future } = draft;
  const before = past.at(-1);
  return before ? { lecture: before, past: past.slice(0, -1), future: [lecture, ...future], field: null } : draft;
}

export function redone(draft: Draft): Draft {
  const { lecture, past, future } = draft;
  const [next, ...later] = future;
  return next ? { lecture: next, past: [...past, lecture], future: later, field: null } : draft;
}

/** The first stop in which two lectures differ. Null if only the title does. */
export function firstDifference({ stops: one }: Lecture, { stops: other }: Lecture): number | null {
  const at = [...one, null].findIndex((stop, i) => (stop ?? undefined) !== other[i]);
  return at === -1 ? null : at;
}
