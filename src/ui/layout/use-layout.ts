import { createContext, use, useMemo } from 'react';
import { pageSizes } from './designs';
import { type Layout, type LayoutRequest, layoutOf } from './layout-of';
import { stageParts } from './parts';

/** Returns the same object for an equal request, because a new layout makes the stage and the view draw everything again. */
export function useLayoutOf(request: LayoutRequest): Layout {
  const key = JSON.stringify(request);
  return useMemo(() => layoutOf(JSON.parse(key)), [key]);
}

export const LayoutContext = createContext<Layout>(
  layoutOf({ box: { width: pageSizes.laptop.width }, kind: 'laptop', parts: stageParts }),
);

/** The layout of the frame around this component. */
export const useLayout = (): Layout => use(LayoutContext);
