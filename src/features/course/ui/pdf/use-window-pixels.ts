import { useMemo, useSyncExternalStore } from 'react';
import type { Size } from './pdfjs';

/** Those of a 4K screen. One such picture takes 33 MB. */
const mostPixels = 3840 * 2160;

const pixels = (side: number): number =>
  Math.max(1, Math.round(side * Math.min(devicePixelRatio, Math.sqrt(mostPixels / (innerWidth * innerHeight)))));

function subscribe(changed: () => void): () => void {
  window.addEventListener('resize', changed);
  return () => window.removeEventListener('resize', changed);
}

/** Every page is drawn for the whole window. So the same picture serves the reader, the preview and the talk. */
export function useWindowPixels(): Size {
  const width = useSyncExternalStore(
    subscribe,
    () => pixels(innerWidth),
    () => 1,
  );
  const height = useSyncExternalStore(
    subscribe,
    () => pixels(innerHeight),
    () => 1,
  );
  return useMemo(() => ({ width, height }), [width, height]);
}
