import { createContext } from 'react';
import type { PerformedStop } from '../../../../engine/lessons/perform-lesson';

/** Gets a stop whose text ends with the results of its chart, as soon as they are computed. The class may still be voting. */
export const OnChartDone = createContext<((stop: PerformedStop) => void) | null>(null);
