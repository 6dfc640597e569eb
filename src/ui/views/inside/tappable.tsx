import { createContext, type JSX, type KeyboardEvent, use } from 'react';
import type { Rect } from './parts';

export interface Detail {
  /** Such as the full name of a class. */
  readonly name: string;
  readonly sentence: string;
}

export interface ChosenDetail extends Detail {
  readonly part: Element;
}

/** Shows a detail. Null on paper. */
export const DetailContext = createContext<((detail: ChosenDetail) => void) | null>(null);

/** An invisible button over a part of a sheet. Draw it after that part. */
export function Tappable({ name, sentence, x, y, width, height }: Rect & Detail): JSX.Element | null {
  const show = use(DetailContext);
  if (show === null) return null;
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    show({ name, sentence, part: event.currentTarget });
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button
    <rect
      className="inside-tappable"
      x={x}
      y={y}
      width={width}
      height={height}
      rx={8}
      fill="transparent"
      role="button"
      tabIndex={0}
      aria-label={name}
      onClick={(event) => show({ name, sentence, part: event.currentTarget })}
      onKeyDown={onKeyDown}
    />
  );
}
