import type { JSX } from 'react';
import type { LanguageTag } from '../../engine/i18n/languages';
import type { Translate } from '../../engine/i18n/translator';
import type { RunFigure } from '../../engine/questions/run-figure';
import type { Inside } from '../panels/sheet';

/** Draws a view as the figure of an answer: as wide as a phone, and as high as it needs. It has no player and no browser. */
export type DrawAnswerFigure = (figure: RunFigure, context: FigureContext) => DrawnFigure | Promise<DrawnFigure>;

export interface FigureContext {
  readonly language: LanguageTag;
  readonly t: Translate;
  /** The page and the build find the sheets in different ways. */
  loadInside(protocol: string, language: LanguageTag): Promise<Inside>;
}

/** In pixels, on a phone. A larger screen scales the drawing. */
export const figureWidth = 356;

export interface DrawnFigure {
  /** At `figureWidth`. */
  readonly height: number;
  readonly svg: JSX.Element;
}
