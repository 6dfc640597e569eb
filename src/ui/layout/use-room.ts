import { type RefObject, useLayoutEffect, useState } from 'react';

/** The room for a drawing and the size of the text around it, in pixels. */
export interface Room {
  readonly width: number;
  readonly height: number;
  readonly textSize: number;
}

/** The room inside an element. Null on the server, and while the element is hidden. */
export function useRoom(element: RefObject<HTMLElement | null>): Room | null {
  const [room, setRoom] = useState<Room | null>(null);
  useLayoutEffect(() => {
    const box = element.current;
    if (box === null) return;
    const measure = (): void => {
      const textSize = Number.parseFloat(getComputedStyle(box).fontSize);
      // With its scroll bars, which come and go with the layout. The browser rounds, so a few pixels stay free.
      const [width, height] = [box.offsetWidth - 1, box.offsetHeight - 3];
      const fresh = width > 0 ? { width, height, textSize } : null;
      setRoom((old) => (old?.width === width && old.height === height && old.textSize === textSize ? old : fresh));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(box);
    return () => observer.disconnect();
  }, [element]);
  return room;
}
