import { createElement, type ReactElement } from 'react';
import type { Translate } from '../../../engine/i18n/translator';
import { WordsContext } from '../../../engine/i18n/use-words';
import { type PictureTheme, variablesOf } from './colours';
import type { Easel } from './easel';
import { paint } from './paint';
import { readStyles } from './style-rules';
import { readMarkup, writeMarkup } from './svg-node';

/** Some programs ignore a font in a file. Of the usual fonts, Arial is closest to the width for which the page places its texts. */
export const narrowSans =
  "'Source Sans 3', Arial, 'Liberation Sans', 'Noto Sans', 'Noto Sans SC', 'Microsoft YaHei', system-ui, sans-serif";

export interface PrintLook {
  readonly theme: PictureTheme;
  readonly t: Translate;
  /** The font of the page as a data URL, because a picture loads nothing. */
  readonly font?: string | null;
}

export const fontFace = (font: string): string =>
  `@font-face { font-family: 'Source Sans 3'; src: url(${font}) format('woff2'); font-weight: 400 700; }`;

/** Turns drawings of the page into SVG files that need no style sheet. */
export function printer({ theme, t, font }: PrintLook, { render, storyStyles }: Pick<Easel, 'render' | 'storyStyles'>) {
  const rules = readStyles(storyStyles);
  const variables = variablesOf(theme, storyStyles);
  const fonts = font ? [{ name: 'style', attributes: {}, children: [fontFace(font)] }] : [];
  return (drawing: ReactElement, width?: number): string => {
    const markup = readMarkup(render(createElement(WordsContext, { value: t }, drawing)));
    const { name, attributes, children } = paint(markup, rules, variables);
    const [, , ownWidth = 0, ownHeight = 0] = attributes.viewBox?.split(' ').map(Number) ?? [];
    const scale = width === undefined ? 1 : width / ownWidth;
    const size = { width: String(ownWidth * scale), height: String(Math.round(ownHeight * scale)) };
    const page = {
      xmlns: 'http://www.w3.org/2000/svg',
      ...size,
      role: 'img',
      'font-family': narrowSans,
      'text-rendering': 'geometricPrecision',
    };
    return `${writeMarkup({ name, attributes: { ...page, ...attributes }, children: [...children, ...fonts] })}\n`;
  };
}
