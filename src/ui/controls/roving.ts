import type { KeyPress } from '../keys/key-press';

/** The next focus in a row of controls with one tab stop, or null if the key does not move it. */
export function indexAfterKey(
  { key, altKey, ctrlKey, metaKey, shiftKey }: KeyPress,
  { index, count }: { readonly index: number; readonly count: number },
): number | null {
  if (altKey || ctrlKey || metaKey || shiftKey || count === 0) return null;
  const goals: Readonly<Record<string, number>> = { ArrowRight: index + 1, ArrowLeft: index - 1, Home: 0, End: -1 };
  const goal = goals[key];
  return goal === undefined ? null : (goal + count) % count;
}
