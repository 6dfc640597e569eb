/** In CSS pixels. */
export interface Viewport {
  readonly width: number;
  readonly height: number;
}

/** `upright` is a phone or a tablet. `sideways` is a phone on its side, or a laptop whose user has zoomed in. */
export type WindowShape = 'laptop' | 'upright' | 'sideways';

const widestPhone = 700;
/** Two columns need this width. */
const narrowestSideways = 560;
const largestSideways: Viewport = { width: 1100, height: 625 };
const lowestLaptop = 500;
const lowestWithBottomBar = 740;

/** Whether a window has room for only one column of a projector's or a laptop's size. */
export const isNarrow = ({ width, height }: Viewport): boolean => width <= widestPhone || width <= height;

export function shapeOf(viewport: Viewport): WindowShape {
  const { width, height } = viewport;
  const isLow = height < lowestLaptop || (width <= largestSideways.width && height <= largestSideways.height);
  if (isLow && width > height && width >= narrowestSideways) return 'sideways';
  return isNarrow(viewport) ? 'upright' : 'laptop';
}

/** Whether the sections have a bar at the foot of the page. A tablet has room for them in the header. */
export const hasBottomBar = ({ width, height }: Viewport): boolean =>
  width <= widestPhone && height >= lowestWithBottomBar;

// `innerWidth` and `innerHeight` drop the fraction that a zoomed window can have. Chromium would round .99 up.
const atMost = (side: keyof Viewport, pixels: number): string => `(max-${side}: ${pixels}.98px)`;
const atLeast = (side: keyof Viewport, pixels: number): string => `(min-${side}: ${pixels}px)`;
const landscapeFrom = (width: number): string => `(orientation: landscape) and ${atLeast('width', width)}`;
const aboveSideways = atLeast('height', largestSideways.height + 1);

/** The same conditions for style sheets. Each is a list of alternatives, because Safari 16 has no `or`. */
const mediaQueries: Readonly<Record<string, readonly string[]>> = {
  '(--laptop)': [
    `${landscapeFrom(largestSideways.width + 1)} and ${atLeast('height', lowestLaptop)}`,
    `${landscapeFrom(widestPhone + 1)} and ${aboveSideways}`,
  ],
  '(--upright)': [
    '(orientation: portrait)',
    atMost('width', narrowestSideways - 1),
    `${atMost('width', widestPhone)} and ${aboveSideways}`,
  ],
  '(--sideways)': [
    `${landscapeFrom(narrowestSideways)} and ${atMost('height', lowestLaptop - 1)}`,
    `${landscapeFrom(narrowestSideways)} and ${atMost('width', largestSideways.width)} and ${atMost('height', largestSideways.height)}`,
  ],
  '(--bottom-bar)': [`${atMost('width', widestPhone)} and ${atLeast('height', lowestWithBottomBar)}`],
};

/** Replaces the names in a style sheet's media queries, as in `@media (--sideways) and (hover: none)`. */
export const expandMediaQueries = (styles: string): string =>
  styles.replace(/@media([^{]*)/g, (_, list: string) => `@media${list.split(',').flatMap(expand).join(',')}`);

function expand(query: string): readonly string[] {
  const name = query.match(/\(--[\w-]+\)/)?.[0];
  if (name === undefined) return [query];
  const alternatives = mediaQueries[name];
  if (alternatives === undefined) throw new Error(`Unknown media query ${name}`);
  return alternatives.flatMap((each) => expand(query.replace(name, each)));
}
