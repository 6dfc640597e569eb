import { createContext, use, useMemo, useSyncExternalStore } from 'react';
import { pageSizes, widestPhone, zoomedWindow } from './designs';
import type { Kind, Measures } from './geometry';
import { layoutOf } from './layout-of';
import { stageParts } from './parts';

export type { Kind, Measures };

export interface Viewport {
  readonly width: number;
  readonly height: number;
}

/** The kind of page in a window of this size, and its size in units. Outside a frame, a stage has its usual heights. */
export function measure({ width, height }: Viewport, isPresenting: boolean): Measures {
  const isZoomed = !isPresenting && width > widestPhone && width <= zoomedWindow.width && height <= zoomedWindow.height;
  const isPhone = isZoomed || width <= widestPhone || width < height;
  const kind = isPhone ? 'phone' : isPresenting ? 'projector' : 'laptop';
  const page = pageSizes[kind];
  // A short phone scrolls instead of shrinking its texts.
  const tallest = isPhone ? Math.max(1, height / page.height) : height / page.height;
  const unit = isZoomed
    ? Math.max(1, Math.min(width / zoomedWindow.units.width, height / zoomedWindow.units.height))
    : Math.min(width / page.width, tallest);
  const { stage } = layoutOf({ box: { top: page.header, width: width / unit }, kind, parts: stageParts });
  return { ...stage, height: Math.max(page.height, height / unit) };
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
