import { type RefObject, useLayoutEffect, useRef } from 'react';
import { isDocked, useKeptShare } from '../../../../ui/band/dock';
import { useShownView } from '../../../../ui/band/shown-view';

/** In the band, beside the whole page, over the panels of the Workbench, or at the bottom of a phone. */
export type Place = 'band' | 'beside' | 'over' | 'below';

/** What the console lies on. It takes the edges from there, so it leaves no strip. */
const grounds: Readonly<Partial<Record<Place, string>>> = { band: '.band-pane', over: '.bench-inspector' };

/** Makes room for the console, and gives its element the edges as custom properties. */
export function usePlace(place: Place): RefObject<HTMLDialogElement | null> {
  const dialog = useRef<HTMLDialogElement>(null);
  const share = useKeptShare(useShownView());
  useLayoutEffect(() => {
    document.documentElement.dataset.console = place;
    isDocked.setState(place === 'band');
    // On a phone, the button for the console is far below the stage.
    window.scrollTo(0, 0);
    return () => {
      delete document.documentElement.dataset.console;
      isDocked.setState(false);
    };
  }, [place]);
  useLayoutEffect(() => {
    const selector = grounds[place];
    if (selector === undefined) return;
    let observed: Element | null = null;
    const follow = (): void => {
      const ground = document.querySelector(selector);
      if (ground === null) return;
      if (ground !== observed) sizes.observe(ground);
      observed = ground;
      const { left, top, width, height } = ground.getBoundingClientRect();
      const start = place === 'over' ? left : share === 0 ? 0 : left + width * share + gap;
      for (const [name, pixels] of Object.entries({ left: start, top, height }))
        dialog.current?.style.setProperty(`--ground-${name}`, `${pixels}px`);
    };
    const sizes = new ResizeObserver(follow);
    sizes.observe(document.body);
    // The Workbench and a talk replace the page once they have loaded.
    const pages = new MutationObserver(follow);
    pages.observe(dialog.current?.parentElement ?? document.body, { childList: true });
    follow();
    return () => {
      sizes.disconnect();
      pages.disconnect();
    };
  }, [place, share]);
  return dialog;
}

const gap = 12;
