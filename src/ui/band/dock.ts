import { useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ViewName } from '../../engine/story/view-names';
import { usePlayer } from '../../state/player/use-player';
import type { Box } from './box';

/** Whether a tool, such as the console, lies in the band. */
export const isDocked = createStore<boolean>()(() => false);

const mainShare = 0.42;

/** The share of the width that a view keeps beside such a tool. Only the main view shows what the tool changes, so any other is covered. */
export const useKeptShare = (view: ViewName | null): number =>
  usePlayer(({ entry }) => (entry.mainView === view ? mainShare : 0));

/** The part of its box in which a view draws. */
export function useUndockedBox(view: ViewName | null, box: Box): Box {
  const share = useKeptShare(view);
  const isShared = useStore(isDocked) && share > 0;
  return useMemo(() => (isShared ? { ...box, width: box.width * share } : box), [isShared, box, share]);
}
