// The page imports this file, and only the worker imports the encoder. So the page does not load it twice.
import { interpolateRound } from 'd3-interpolate';

export type Colour = readonly [red: number, green: number, blue: number];

/** The last palette entry means that a pixel did not change. */
export const unchanged = 255;

/** The colours of a theme, and blends with the background for smooth edges. */
export function gifColours(variables: Readonly<Record<string, string>>): readonly Colour[] {
  const own = distinct(Object.values(variables).filter(isColour).map(colourOf));
  const grounds = [variables['--paper'], variables['--ground']].map((ground = '') => colourOf(ground));
  const between = [0.5, 0.25, 0.75].flatMap((share) =>
    grounds.flatMap((ground) => own.map((colour) => mixed(colour, ground, share))),
  );
  return distinct([...own, ...between]).slice(0, unchanged);
}

const isColour = (value: string): boolean => /^#[0-9a-f]{6}$/.test(value);
const colourOf = (hex: string): Colour => {
  const value = Number.parseInt(hex.slice(1), 16);
  return [value >> 16, (value >> 8) & 255, value & 255];
};

const mixed = (a: Colour, b: Colour, share: number): Colour => [
  interpolateRound(a[0], b[0])(share),
  interpolateRound(a[1], b[1])(share),
  interpolateRound(a[2], b[2])(share),
];

const distinct = (colours: readonly Colour[]): readonly Colour[] => [
  ...new Map(colours.map((colour) => [colour.join(' '), colour])).values(),
];
