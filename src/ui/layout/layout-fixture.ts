import { layoutOf } from './layout-of';
import type { Measures } from './measures';
import { stageParts } from './parts';

/** The measures of a compact stage of this width. */
export const compactMeasures = (width: number): Measures =>
  layoutOf({ box: { width }, kind: 'compact', parts: stageParts }).stage;
