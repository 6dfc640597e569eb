import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { renderToStaticMarkup } from 'react-dom/server';
import { readSheetView } from '../../engine/contract/sheet-names';
import { type LanguageTag, languages } from '../../engine/i18n/languages';
import { createTranslator, provideTexts } from '../../engine/i18n/translator';
import { WordsContext } from '../../engine/i18n/use-words';
import { assert } from '../../engine/kernel/assert';
import { inLanguage } from '../../engine/lessons/lesson-text';
import type { RunFigure } from '../../engine/questions/run-figure';
import type { Registry } from '../../engine/runs/registry';
import { standardFigure } from '../../features/practice/model/standard-figure';
import type { Subject } from '../../features/practice/model/subjects';
import type { FigureHeads } from '../../features/practice/ui/figure/built-figure';
import { drawFigure } from '../../features/practice/ui/figure/draw-figure';
import { packages } from '../../protocols/packages';
import type { Inside } from '../../ui/panels/sheet';
import { sheetCatalogue } from '../../ui/views/inside/load-inside';
import type { FigureFiles } from './built-files';
import { cropSheet, type RenderedFigure } from './crop-sheet';

/** Draws the figure of each answer. A build without a protocol leaves out those that need it. */
export async function figureFiles(sources: readonly Subject['source'][], registry: Registry): Promise<FigureFiles> {
  provideSheetTexts();
  const heads: Record<LanguageTag, Record<string, FigureHeads[string]>> = { en: {}, 'zh-CN': {} };
  const markups: Record<LanguageTag, Record<string, string>> = { en: {}, 'zh-CN': {} };
  for (const source of sources) {
    const figure = standardFigure(source, registry);
    if (!figure?.ok) continue;
    for (const language of languages) {
      const { height, markup } = await renderFigure(figure.value, language);
      heads[language][source.id] = { height, caption: inLanguage(figure.value.caption, language) };
      markups[language][source.id] = markup;
    }
  }
  return { figures: heads, 'figures-en': markups.en, 'figures-zh-CN': markups['zh-CN'] };
}

export async function renderFigure(figure: RunFigure, language: LanguageTag): Promise<RenderedFigure> {
  const t = createTranslator(language);
  const { height, svg } = await drawFigure(figure, { language, t, loadInside: loadSheets });
  const markup = renderToStaticMarkup(<WordsContext value={t}>{svg}</WordsContext>);
  // The content security policy refuses a style in markup. Only motion needs one.
  const rendered = { height, markup: markup.replace(/ (?:style|data-[\w-]+)="[^"]*"/g, '') };
  return readSheetView(figure.view) === null || figure.below ? rendered : cropSheet(rendered);
}

async function loadSheets(protocol: string): Promise<Inside> {
  const loaded = await packages.find(({ protocols }) => protocols.includes(protocol))?.parts.inside?.();
  assert(loaded !== undefined, 'the protocol has sheets');
  return loaded.inside;
}

/** `renderFigure` needs them. The command has no sheets, so its texts lack these. */
export function provideSheetTexts(): void {
  const folders = packages.map(({ home }) => new URL('panels/inside/', home));
  for (const folder of folders.filter(existsSync))
    for (const sheet of readdirSync(folder))
      for (const language of languages) {
        const file = new URL(`${sheet}/words/${language}.json`, folder);
        if (existsSync(file))
          provideTexts(language, { [sheetCatalogue(file.pathname)]: JSON.parse(readFileSync(file, 'utf8')) });
      }
}
