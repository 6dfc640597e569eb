/**
 * The button to which a key moves the focus, or null. A letter moves to the next text that starts with it. `present` is
 * -1 if no button has the focus.
 */
export function goalOf(key: string, present: number, texts: readonly string[]): number | null {
  const last = texts.length - 1;
  if (key === 'Home' || (key === 'ArrowDown' && present === last)) return 0;
  if (key === 'End' || (key === 'ArrowUp' && present <= 0)) return last;
  if (key === 'ArrowDown') return present + 1;
  if (key === 'ArrowUp') return present - 1;
  if (key.length !== 1) return null;
  const starts = texts.flatMap((text, i) => (text.toLowerCase().startsWith(key.toLowerCase()) ? [i] : []));
  return starts.find((i) => i > present) ?? starts[0] ?? null;
}
