import type { ReactElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { storyStyles } from './story-styles';

/** Renders React and provides the style sheets. The browser and Node do this differently. */
export interface Easel {
  render(drawing: ReactElement): string;
  readonly storyStyles: string;
}

/** Renders into an element that is not on the page. */
export function openEasel(document: Document): Easel & { close(): void } {
  const place = document.createElement('div');
  const root = createRoot(place);
  return {
    storyStyles,
    render: (drawing) => {
      flushSync(() => root.render(drawing));
      return place.innerHTML;
    },
    close: () => root.unmount(),
  };
}
