import { describe, expect, test } from 'vitest';
import { coloursOf } from '../../../app/theme-fixture';
import { variablesOf } from './colours';
import { gifColours } from './gif-colours';
import { easel } from './picture-fixture';

describe.each(['light', 'dark'] as const)('the %s theme', (theme) => {
  const variables = variablesOf(theme, easel.storyStyles);

  test('contains the same colours as the page', () => {
    const page = coloursOf(theme);
    for (const [name, colour] of Object.entries(variables)) expect(page.get(name.slice(2)), name).toBe(colour);
  });

  test('fits into the palette of a GIF without rounding', () => {
    const known = gifColours(variables);
    expect(known.length).toBeLessThanOrEqual(255);
    for (const [name, colour] of Object.entries(variables).filter(([, value]) => value.startsWith('#'))) {
      const value = Number.parseInt(colour.slice(1), 16);
      expect(known, name).toContainEqual([value >> 16, (value >> 8) & 255, value & 255]);
    }
  });
});
