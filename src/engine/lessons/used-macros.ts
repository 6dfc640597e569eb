import { ownValue } from '../kernel/own-value';
import { macrosOf } from './formulas';
import { isFormula, type Phrase } from './lesson';

/** What Temml makes of `\def` and `\newcommand`. The tokens are in reverse order. */
interface Expansion {
  readonly tokens: readonly { readonly text: string }[];
  readonly numArgs: number;
  /** The tokens before the first parameter, and after each. */
  readonly delimiters?: readonly (readonly string[])[];
}

/** By name: TeX that defines one macro. It is written anew, because the formula with a definition can also show something. */
export type Definitions = Readonly<Record<string, string>>;

export function definitionsIn(phrases: readonly Phrase[]): Definitions {
  const aliases = [...texOf(phrases).matchAll(/\\let\s*(\\[a-zA-Z@]+)[\s=]*(?:\\[a-zA-Z@]+|\\?.)/g)];
  const aliasOf = (name: string): string => {
    const alias = aliases.findLast(([, defined]) => defined === name);
    return alias ? `\\global${alias[0]}` : '';
  };
  return Object.fromEntries(
    Object.entries(macrosOf(phrases)).map(([name, macro]) => [
      name,
      isExpansion(macro) ? written(name, macro) : aliasOf(name),
    ]),
  );
}

/** TeX that defines the macros which these phrases use, also through other macros. */
export function usedMacros(phrases: readonly Phrase[], definitions: Definitions): string {
  const used = new Set(tokensIn(texOf(phrases)));
  for (const name of used) for (const token of tokensIn(ownValue(definitions, name) ?? '')) used.add(token);
  return Object.entries(definitions)
    .flatMap(([name, tex]) => (used.has(name) ? tex : []))
    .join('');
}

const texOf = (phrases: readonly Phrase[]): string =>
  phrases.flatMap((each) => (isFormula(each) ? each.text : [])).join(' ');

const tokensIn = (tex: string): readonly string[] => tex.match(/\\[a-zA-Z@]+|\\?./gu) ?? [];

/** The others are names that `\let` has given to Temml's own commands. */
const isExpansion = (macro: unknown): macro is Expansion =>
  typeof macro === 'object' && macro !== null && 'tokens' in macro && !('unexpandable' in macro);

function written(name: string, { tokens, numArgs, delimiters = [] }: Expansion): string {
  const parameters = Array.from({ length: numArgs }, (_, i) => [`#${i + 1}`, ...(delimiters[i + 1] ?? [])]);
  const body = tokens.map(({ text }) => text).toReversed();
  return ['\\gdef', name, ...(delimiters[0] ?? []), ...parameters.flat(), '{', ...body, '}']
    .map((token) => (/^\\[a-zA-Z@]+$/.test(token) ? `${token} ` : token))
    .join('');
}
