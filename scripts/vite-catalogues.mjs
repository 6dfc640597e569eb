import { compileMessageOrThrow } from '@lingui/message-utils/compileMessage';
import { runnerImport } from 'vite';

/**
 * The first picture needs these texts of a protocol. `en.json?first` contains only them, and `en.json?later` the others. The first run obeys
 * all rules, so it needs no text about a broken one, a lost disk, a cut, groups, observers, an old leader, or a server that drops out.
 */
const firstTexts =
  /^(?:name|story(?!\.(?:claim\.|because\.)?(?:broken|off|rules?Off|unsafe|wiped|heal|lastAcks|join|cut|cutOff|noSide|groups|committedByGroups|noWeight|noCandidate|byEpoch|oldLeader|lateAcks|hole|ranOver|trustsLog|answeredEarly|observes|disconnects|left|exits|stepsDown)\b))\./;
const textFile = /[/\\]src[/\\](?:i18n[/\\][^/\\]+|.*[/\\]words)[/\\][^/\\]+\.json(?:\?(first|later|all))?$/;

/**
 * Compiles all texts, so that the page does not need a parser for ICU MessageFormat.
 * @type {() => import('vite').Plugin}
 */
export function compiledCatalogues() {
  return {
    name: 'compiled-catalogues',
    enforce: 'pre',
    transform(code, id) {
      const found = textFile.exec(id);
      if (found === null) return null;
      const part = found[1];
      if (part === undefined) return { code: compiled(code), map: null };
      const texts = compiled(code, (key) => part === 'all' || firstTexts.test(key) === (part === 'first'));
      return { code: apart(JSON.parse(texts)), map: null, moduleType: 'js' };
    },
  };
}

/**
 * A module with all keys in one string and then all texts, because that compresses better.
 * @type {(texts: object) => string}
 */
const apart = (texts) => `const texts = ${listOf(Object.values(texts))};
export default Object.fromEntries(${JSON.stringify(Object.keys(texts).join('|'))}.split('|').map((key, i) => [key, texts[i]]));`;

/**
 * The code of a list of compiled texts. The plain ones share one string, which has a gap for each of the others.
 * @type {(texts: readonly unknown[]) => string}
 */
export function listOf(texts) {
  const plain = texts.map((text) => (typeof text === 'string' && !text.includes('|') ? text : ''));
  const others = texts.filter((_, i) => plain[i] === '');
  return `((others) => ${JSON.stringify(plain.join('|'))}.split('|').map((text) => text || others.shift()))(${JSON.stringify(others)})`;
}

/**
 * Joins the page's later texts, which are in many files, so that their keys are apart too.
 * @type {() => import('vite').Plugin}
 */
export const joinedCatalogues = () => ({
  name: 'joined-catalogues',
  apply: 'build',
  async load(id) {
    if (!/^page-.*-later$/.test(textChunkName(id) ?? '')) return null;
    const { module } = await runnerImport(id, { configFile: false, logLevel: 'error' });
    return Object.entries(module)
      .map(([name, catalogue]) => joined(name, catalogue))
      .join('\n');
  },
});

/**
 * The code that exports a catalogue with several sections under this name.
 * @type {(name: string, catalogue: Readonly<Record<string, object>>) => string}
 */
export function joined(name, catalogue) {
  const keys = Object.entries(catalogue).map(([section, texts]) => [section, Object.keys(texts).join('|')]);
  const texts = Object.values(catalogue).map((each) => Object.values(JSON.parse(compiled(JSON.stringify(each)))));
  return `const texts = ${JSON.stringify(texts)};
export const ${name} = Object.fromEntries(${JSON.stringify(keys)}.map(([section, keys], i) =>
  [section, Object.fromEntries(keys.split('|').map((key, j) => [key, texts[i][j]]))]));`;
}

/**
 * The name of a chunk that contains texts, such as `zookeeper-en-later`; null for other chunks.
 * @type {(module: string | null) => string | null}
 */
export function textChunkName(module) {
  const [, protocol, language, part] = /([^/\\]+)[/\\]words[/\\]([\w-]+)\.json\?(\w+)$/.exec(module ?? '') ?? [];
  if (protocol !== undefined) return `${protocol}-${language}-${part}`;
  const [, page, later] = /[/\\]i18n[/\\](english|chinese)(-later)?\.ts$/.exec(module ?? '') ?? [];
  return page === undefined
    ? null
    : `page-${page === 'english' ? 'en' : 'zh-CN'}-${later === undefined ? 'first' : 'later'}`;
}

/**
 * Compiles the wanted texts.
 * @type {(catalogue: string, isWanted?: (key: string) => boolean) => string}
 */
export function compiled(catalogue, isWanted = () => true) {
  /** @type {Readonly<Record<string, string>>} */
  const texts = JSON.parse(catalogue);
  const entries = Object.entries(texts)
    .filter(([id]) => isWanted(id))
    .map(([id, text]) => [id, shortened(compileMessageOrThrow(text))]);
  return JSON.stringify(Object.fromEntries(entries));
}

/**
 * A message with only plain placeholders stays a string, which is shorter. The same holds for each choice of a plural or a select.
 * @type {(message: import('@lingui/message-utils/compileMessage').CompiledMessage) => unknown}
 */
function shortened(message) {
  if (message.every((token) => (typeof token === 'string' ? !/^#$|\{/.test(token) : token.length === 1)))
    return message.map((token) => (typeof token === 'string' ? token : `{${token[0]}}`)).join('');
  return message.map((token) => {
    if (typeof token === 'string' || typeof token[2] !== 'object') return token;
    const choices = Object.entries(token[2] ?? {}).flatMap(([key, each]) =>
      Array.isArray(each) ? [[key, shortened(each)]] : [],
    );
    return [token[0], token[1], Object.fromEntries(choices)];
  });
}
