import { describe, expect, it } from 'vitest';
import { coloursOf, linearOf } from './theme-fixture';

const eras = ['e1', 'e2', 'e3', 'e4', 'e5'];

/** Text, and what it stands on. */
const pairs: readonly (readonly [string, string])[] = [
  ...['ink', 'ink-2', 'error', 'vote-ink', 'bad', ...eras].flatMap((text) =>
    ['paper', 'ground'].map((ground) => [text, ground] as const),
  ),
  ...eras.flatMap((era) => [['on', era] as const, ['ink', `${era}-mid`] as const, ['ink-2', `${era}-soft`] as const]),
  ...([
    ['on', 'bad'],
    ['bad', 'bad-soft'],
    ['on-vote', 'vote'],
    ['vote-ink', 'vote-soft'],
    ['ink', 'vote-mid'],
    ['ink-dim', 'paper'],
  ] as const),
];

describe.each(['light', 'dark'] as const)('text in the %s theme', (theme) => {
  const colours = coloursOf(theme);

  it.each(pairs)('is legible: %s on %s (WCAG AA)', (text, ground) => {
    expect(contrast(colours, text, ground)).toBeGreaterThanOrEqual(4.5);
  });
});

describe.each(['light', 'dark'] as const)('drawings in the %s theme', (theme) => {
  const colours = coloursOf(theme);

  it.each(['ink-3', 'vote-line', ...eras.map((era) => `${era}-line`)])('have visible lines in %s', (line) => {
    for (const ground of ['paper', 'ground', 'disk'])
      expect(contrast(colours, line, ground), ground).toBeGreaterThanOrEqual(3);
  });

  it.each(eras)('show the leader and the followers of %s apart without hue', (era) => {
    expect(contrast(colours, era, `${era}-mid`)).toBeGreaterThanOrEqual(3);
  });
});

function contrast(colours: ReadonlyMap<string, string>, ...names: readonly string[]): number {
  const [dark = 0, light = 0] = names.map((name) => luminance(colours.get(name))).sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

function luminance(hex = 'missing'): number {
  const [r, g, b] = linearOf(hex);
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}
