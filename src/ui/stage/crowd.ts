import type { Place, Token } from '../../engine/contract/story';
import { paintOf } from './era-colour';
import { eraClass, lookClass } from './mark';

const isNo = (token: Token | undefined): boolean => token?.form === 'no' || token?.form === 'veto';

/** A dot has the colours of the mark that it stands for. */
export const dotClass = (token: Token | undefined): string =>
  `sky-dot ${isNo(token) ? 'is-no' : token && lookClass(token)} ${eraClass(paintOf(token))}`;

/** A circle around 0, 0, or a cross for a No. `size` is the height of a label. */
export function dotPath(token: Token | undefined, size: number): string {
  const radius = Math.round(size / 5.5);
  const width = 2 * radius;
  return isNo(token)
    ? `M${-radius} ${-radius}l${width} ${width}m0 ${-width}l${-width} ${width}`
    : `M${-radius} 0a${radius} ${radius} 0 0 0 ${width} 0a${radius} ${radius} 0 0 0 ${-width} 0`;
}

/** Up to this many servers, every message is an SVG element. */
const mostServers = 9;
/** In a larger cluster, SVG elements for more messages than this would cost frames. */
const mostElements = 160;

/** Whether a cluster can need the canvas. Its clients, which have no disk, do not count. */
export const isLargeCluster = (places: readonly Pick<Place, 'isDiskless'>[]): boolean =>
  places.filter(({ isDiskless }) => !isDiskless).length > mostServers;

/** Whether the canvas paints the dots. */
export const isPainted = (places: readonly Pick<Place, 'isDiskless'>[], messageCount: number): boolean =>
  isLargeCluster(places) && messageCount > mostElements;
