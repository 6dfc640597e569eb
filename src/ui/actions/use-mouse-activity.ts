import { useEffect } from 'react';

const restsAfterMs = 3000;
/** A hand that clicks also moves the mouse a little. */
const jitterPx = 16;

let users = 0;
let stopWatching: (() => void) | null = null;

/**
 * Sets `data-mouse` on the root element, for style sheets: `moving`, or `clicked` until it moves on. At rest it is absent.
 * `data-hovering` is like `moving`, but stays at rest, so that a tooltip has no time limit.
 * Escape sets `data-no-tooltips` until the pointer or the focus moves.
 */
export function useMouseActivity(): void {
  useEffect(() => {
    if (users++ === 0) stopWatching = watchMouse(document.documentElement);
    return () => {
      if (--users === 0) stopWatching?.();
    };
  }, []);
}

function watchMouse(root: HTMLElement): () => void {
  const listening = new AbortController();
  let timer: number | undefined;
  let click: PointerEvent | null = null;
  const rest = (): void => root.removeAttribute('data-mouse');
  const note = (event: PointerEvent): void => {
    if (event.type !== 'pointermove') click = event;
    else if (click !== null && Math.hypot(event.x - click.x, event.y - click.y) > jitterPx) click = null;
    const activity = click === null ? 'moving' : 'clicked';
    if (root.dataset.mouse !== activity) root.dataset.mouse = activity;
    root.toggleAttribute('data-hovering', click === null);
    window.clearTimeout(timer);
    timer = window.setTimeout(rest, restsAfterMs);
  };
  for (const type of ['pointermove', 'pointerdown', 'pointerup'] as const)
    root.addEventListener(type, note, { capture: true, passive: true, signal: listening.signal });
  const hideTooltips = (event: Event): void =>
    void root.toggleAttribute('data-no-tooltips', event instanceof KeyboardEvent && event.key === 'Escape');
  for (const type of ['keydown', 'focusin', 'pointermove', 'pointerdown'])
    root.addEventListener(type, hideTooltips, { capture: true, passive: true, signal: listening.signal });
  return () => {
    listening.abort();
    window.clearTimeout(timer);
    rest();
    root.removeAttribute('data-hovering');
  };
}
