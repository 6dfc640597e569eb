import { createContext, use, useMemo, useSyncExternalStore } from 'react';
import type { Flight } from '../../engine/story/telling';
import type { ViewName } from '../../engine/story/view-names';

/**
 * How the page is laid out: for a projector, a laptop or a phone. A `compact` stage shares a laptop with something else: the
 * tools of the Workbench, or another run.
 */
export type Kind = 'projector' | 'laptop' | 'phone' | 'compact';

/**
 * The size of the page in design units. The page scales: one unit is `--u` in story.css, and pictures use units in their
 * view boxes. So a design of 1440 by 900 fills every screen of that shape.
 */
export interface Measures {
  /** Whether logs always show their indexes. A question can name one at any time. */
  readonly isNumbered?: boolean;
  /** Whether the cards have only their upper half. A lesson introduces disks later, or shows the logs below. */
  readonly hidesDisks?: boolean;
  /** The band below the stage. A closed sheet has no view, and a high one leaves room only for the claim and its reason. */
  readonly band?: { readonly top: number; readonly view: ViewName | null; readonly isHigh?: true };
  /** Cards leave out words that would be smaller than this. */
  readonly smallestFont?: number;
  /** The process whose disk has an outline. */
  readonly markedDisk?: number | undefined;
  /** Messages that are still in flight where the run ends. A telling has only those that have arrived. */
  readonly inFlight?: readonly Flight[];
  /** The names of settings that this run lacks. The banner shows them, unless a rule is off. */
  readonly settingsOff?: string;
  readonly kind: Kind;
  readonly width: number;
  readonly height: number;
  readonly margin: number;
  /** Between cards. */
  readonly gap: number;
  /** The sky, in which messages fly. */
  readonly sky: { readonly top: number; readonly turn: number };
  /** The cards: their upper edge, and the heights of memory and disk. With much on disk, memory gets less. */
  readonly card: { readonly top: number; readonly memory: number; readonly disk: number };
  readonly fullCard: { readonly memory: number; readonly disk: number };
  readonly time: { readonly top: number; readonly head: number; readonly pitch: number; readonly bar: number };
}

const designs: Readonly<
  Record<Kind, Omit<Measures, 'width' | 'height'> & { readonly size: readonly [number, number] }>
> = {
  projector: {
    ...{ kind: 'projector', size: [1280, 720], margin: 40, gap: 24, sky: { top: 164, turn: 22 } },
    ...{ card: { top: 310, memory: 92, disk: 52 }, fullCard: { memory: 64, disk: 82 } },
    time: { top: 522, head: 44, pitch: 31, bar: 21 },
  },
  laptop: {
    ...{ kind: 'laptop', size: [1440, 900], margin: 40, gap: 24, sky: { top: 200, turn: 22 } },
    ...{ card: { top: 338, memory: 92, disk: 54 }, fullCard: { memory: 74, disk: 76 } },
    time: { top: 616, head: 46, pitch: 44, bar: 26 },
  },
  phone: {
    ...{ kind: 'phone', size: [390, 844], margin: 16, gap: 7, sky: { top: 68, turn: 14 } },
    ...{ card: { top: 150, memory: 74, disk: 74 }, fullCard: { memory: 74, disk: 74 } },
    time: { top: 506, head: 44, pitch: 34, bar: 23 },
  },
  compact: {
    ...{ kind: 'compact', size: [1440, 900], margin: 28, gap: 12, sky: { top: 114, turn: 16 } },
    ...{ card: { top: 222, memory: 76, disk: 44 }, fullCard: { memory: 49, disk: 71 } },
    time: { top: 468, head: 46, pitch: 44, bar: 26 },
  },
};

/** The measures of a compact stage of this size, in the units of the whole page. */
export const compactMeasures = (width: number, height: number): Measures => ({ ...designs.compact, width, height });

/** Above this width, a portrait screen still gets the layout of a phone. */
const widestPhone = 700;

/**
 * A wider window of at most this size is a laptop whose user has zoomed in. Scaling the page down would undo the zoom, so it
 * becomes one column that scrolls, and shows this many units at a time.
 */
const zoomed = { width: 1000, height: 625, units: [640, 400] } as const;

export interface Viewport {
  readonly width: number;
  readonly height: number;
}

/** story.css computes the same unit with the same numbers. */
export function measure({ width, height }: Viewport, isPresenting: boolean): Measures {
  const isZoomed = !isPresenting && width > widestPhone && width <= zoomed.width && height <= zoomed.height;
  const isPhone = isZoomed || width <= widestPhone || width < height;
  const { size, ...design } = designs[isPhone ? 'phone' : isPresenting ? 'projector' : 'laptop'];
  // A short phone scrolls instead of shrinking its texts.
  const tallest = isPhone ? Math.max(1, height / size[1]) : height / size[1];
  const unit = isZoomed
    ? Math.max(1, Math.min(width / zoomed.units[0], height / zoomed.units[1]))
    : Math.min(width / size[0], tallest);
  return { ...design, width: width / unit, height: Math.max(size[1], height / unit) };
}

/** The size of the window while the page is rendered to text. */
export const LikelyViewport = createContext<Viewport>({ width: 1440, height: 900 });

/** `heightOf` changes the height of the window, if the story does not fill it. */
export function useMeasures(isPresenting: boolean, heightOf = (height: number): number => height): Measures {
  const likely = use(LikelyViewport);
  const text = useSyncExternalStore(
    onResize,
    () => `${window.innerWidth} ${window.innerHeight}`,
    () => `${likely.width} ${likely.height}`,
  );
  const [width = 0, height = 0] = text.split(' ').map(Number);
  const room = heightOf(height);
  return useMemo(() => measure({ width, height: room }, isPresenting), [width, room, isPresenting]);
}

function onResize(listener: () => void): () => void {
  window.addEventListener('resize', listener);
  return () => window.removeEventListener('resize', listener);
}
