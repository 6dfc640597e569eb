import { use, useSyncExternalStore } from 'react';
import { usePage } from '../../state/page/use-page';
import { LikelyViewport, onResize, useMeasures } from '../layout/measures';

export interface HeaderRoom {
  readonly isPhone: boolean;
  readonly hasBottomBar: boolean;
  /** Whether the protocols have tabs. Otherwise they are in the list of runs. */
  readonly hasTabs: boolean;
  /** Whether Cluster, Teach, Present and Export have buttons of their own. */
  readonly isWide: boolean;
}

/** On a phone or tablet, a link such as the way back takes the room of several buttons. */
export function useHeaderRoom(hasLink = false): HeaderRoom {
  const { kind, isSideways, hasBottomBar } = useMeasures(false);
  const isPhone = kind === 'phone';
  // The row of any other screen also has the way back, or the menus of two runs.
  const isSingleRun = usePage(({ where }) => where.route.screen === 'play' && where.pair === null);
  // As in header.css, which hides the tabs too, so that the first picture fits every width.
  const hasTabs = useIsWiderThan(isSingleRun ? 1000 : 1180) && !isPhone;
  const isTablet = useIsWiderThan(700);
  return { isPhone, hasBottomBar, hasTabs, isWide: !isPhone || ((isSideways || isTablet) && !hasLink) };
}

function useIsWiderThan(pixels: number): boolean {
  const likely = use(LikelyViewport);
  return useSyncExternalStore(
    onResize,
    () => window.innerWidth > pixels,
    () => likely.width > pixels,
  );
}
