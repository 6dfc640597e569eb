import temml, { type Options } from 'temml';
import { phrasesIn } from './blocks';
import { headlinePhrases, isFormula, type Lesson, type Note, type Phrase } from './lesson';

export type Macros = Readonly<Record<string, unknown>>;

/** Each formula gets a copy of them. */
const mostMacros = 500;

/** Without `trust`, TeX can name no address and no attribute. Drawing leaves the `known` macros as they are. */
export function formulaOptions(tex: string, displayMode: boolean, known: Macros): Options {
  const macros = { ...known };
  // `\newcommand` refuses a name that exists, also if this very formula has defined it.
  for (const [, name = ''] of tex.matchAll(/\\newcommand[\s{]*(\\[a-zA-Z]+)/g)) delete macros[name];
  return { displayMode, macros, throwOnError: true, trust: false, maxSize: [20, 400] };
}

/** What the formulas of a lecture define with `\gdef` or `\newcommand`. The last definition of a name holds. */
export function macrosOf(phrases: readonly Phrase[]): Macros {
  let macros: Macros = {};
  for (const { text: tex } of phrases.filter(
    (each) => isFormula(each) && /\\(?:[gx]def|global|newcommand)/.test(each.text),
  )) {
    const options = formulaOptions(tex, true, macros);
    if (mistakeOf(() => temml.renderToString(tex, options)) !== null) continue;
    const defined = { ...options.macros };
    // Temml forgets a `\newcommand` after its formula, unless that is a preamble.
    if (tex.includes('\\newcommand')) mistakeOf(() => Object.assign(defined, temml.definePreamble(tex, options)));
    if (Object.keys(defined).length > mostMacros) break;
    macros = defined;
  }
  return macros;
}

/** What Temml finds wrong while it draws, or null. */
export function mistakeOf(draw: () => unknown): string | null {
  try {
    draw();
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** A note for each formula that the page cannot draw, at the line where its block begins. */
export function wrongFormulas({ stops }: Lesson): readonly Note[] {
  const formulas = stops
    .flatMap(({ bodies }) => Object.values(bodies))
    .flatMap((body) => [
      { line: body.place.line, phrases: headlinePhrases(body) },
      ...body.blocks.map((block) => ({ line: block.line, phrases: phrasesIn([block]) })),
    ])
    .flatMap(({ line, phrases }) => phrases.filter(isFormula).map((phrase) => ({ ...phrase, line })));
  const macros = macrosOf(formulas);
  return formulas
    .filter(
      ({ text, style }) =>
        mistakeOf(() => temml.renderToString(text, formulaOptions(text, style === 'display', macros))) !== null,
    )
    .map(({ line, text }) => ({ about: 'wrongFormula', line, found: text.slice(0, 60).replace(/\s+/g, ' ') }));
}
