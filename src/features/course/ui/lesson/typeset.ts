import fontAddress from '@fontsource/stix-two-math/files/stix-two-math-latin-400-normal.woff2?url';
import temml from 'temml';
import address from 'temml/dist/Temml-Local.css?url';
import { oncePer } from '../../../../engine/kernel/once-per';
import { formulaOptions, macrosOf, mistakeOf } from '../../../../engine/lessons/formulas';
import type { Phrase } from '../../../../engine/lessons/lesson';

export const styles = address;

/** Roots and braces stretch only in a font with a MATH table. If it does not arrive, the system's font draws them. */
export const fontLoaded: Promise<unknown> = new FontFace('Ensemble Math', `url("${fontAddress}")`)
  .load()
  .then(async (font) => {
    document.fonts.add(font);
    // On a first visit, the service worker might not have seen the request (`scripts/offline.mjs`).
    await (await caches.open('math-font')).add(fontAddress);
  })
  .catch(() => undefined);

const macrosIn = oncePer(macrosOf);

/** Draws TeX as MathML, or returns what is wrong with it. */
export function typeset(
  tex: string,
  element: HTMLElement,
  displayMode: boolean,
  lecture: readonly Phrase[],
): string | null {
  return mistakeOf(() => temml.render(tex, element, formulaOptions(tex, displayMode, macrosIn(lecture))));
}
