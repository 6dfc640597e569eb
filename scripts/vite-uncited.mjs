/** The source of a state, a rule or an invariant, if it is plain text. */
const citation = /\bsource:\s*'[^'\\\n]*'(?=\s*[,}])/g;

/** @type {(code: string) => string} */
export const withoutCitations = (code) => code.replaceAll(citation, "source: ''");

/** A line of a table in `rules.ts`: the id of a rule, and its source. */
const rule = /^( {2}'?[a-z-]+'?:)\s*'[^'\\\n]*',$/gm;

/** @type {(code: string) => string} */
export const withoutSources = (code) => code.replaceAll(rule, "$1 '',");

/**
 * Empties the citations in the models. The checker's worker has its own copy of them, and never shows one.
 * @type {() => import('vite').Plugin}
 */
export const uncited = () => ({
  name: 'uncited',
  enforce: 'pre',
  transform: (code, id) =>
    /[/\\]protocols[/\\][^/\\]+[/\\]model[/\\]/.test(id)
      ? { code: (/[/\\]rules\.ts$/.test(id) ? withoutSources : withoutCitations)(code), map: null }
      : null,
});
