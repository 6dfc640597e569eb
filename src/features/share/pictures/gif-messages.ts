import type { Colour } from './gif-colours';

export type GifOrder =
  | { readonly type: 'begin'; readonly width: number; readonly height: number; readonly colours: readonly Colour[] }
  | { readonly type: 'frame'; readonly pixels: Uint8ClampedArray<ArrayBuffer>; readonly delay: number }
  | { readonly type: 'finish' };

/** The worker answers each frame, so that the page does not send too many at once. */
export type GifAnswer =
  { readonly type: 'taken' } | { readonly type: 'finished'; readonly bytes: Uint8Array<ArrayBuffer> };
