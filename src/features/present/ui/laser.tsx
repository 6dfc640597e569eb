import { type JSX, useEffect, useRef } from 'react';
import { usePresenting } from '../../../state/page/talk/presenting';

/** A dot at the pointer. It is above everything else, but never blocks a click. */
export function Laser(): JSX.Element {
  const dot = useRef<HTMLDivElement>(null);
  const isPointing = usePresenting((now) => now.isPointing);
  useEffect(() => {
    // Follow the pointer even while the dot is hidden, so that it appears in the right place.
    const follow = ({ clientX, clientY }: PointerEvent): void => {
      if (dot.current !== null) dot.current.style.transform = `translate(${clientX}px, ${clientY}px)`;
    };
    const end = new AbortController();
    const options = { passive: true, capture: true, signal: end.signal };
    for (const type of ['pointermove', 'pointerdown'] as const) document.addEventListener(type, follow, options);
    return () => end.abort();
  }, []);
  return <div ref={dot} className="laser" data-testid="laser" hidden={!isPointing} aria-hidden="true" />;
}
