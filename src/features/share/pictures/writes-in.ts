import type { Cell } from '../../../engine/contract/story';

/**
 * Explains the labels of the cells: `1.1 (/a)`. Leaves out what the setup wrote, because nobody chose those names.
 * Empty if one label has several writes, as a term can.
 */
export function writesIn(cells: readonly Cell[], setup: readonly Cell[]): readonly string[] {
  const old = new Set(setup.map(({ label }) => label));
  const written = cells
    .toSorted((a, b) => a.slot - b.slot)
    .flatMap(({ label, writes }) => (writes === undefined || old.has(label) ? [] : [{ label, writes }]));
  const texts = new Set(written.map(({ label, writes }) => `${label} (${writes})`));
  return texts.size === new Set(written.map(({ label }) => label)).size ? [...texts] : [];
}
