import { compileMessageOrThrow } from '@lingui/message-utils/compileMessage';

/**
 * The first picture needs these texts of a protocol. `en.json?first` contains only them, and `en.json?later` the others. The first run obeys
 * all rules, so it needs no text about a broken one, or about a server that fails to join.
 */
const firstTexts = /^(?:name|story(?!\.(?:claim\.)?(?:broken|off|join)\.))\./;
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
      return { code: `export default ${texts};`, map: null, moduleType: 'js' };
    },
  };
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
 * Compiles the wanted texts. A text without placeholders stays a string, which is shorter.
 * @type {(catalogue: string, isWanted?: (key: string) => boolean) => string}
 */
export function compiled(catalogue, isWanted = () => true) {
  /** @type {Readonly<Record<string, string>>} */
  const texts = JSON.parse(catalogue);
  const entries = Object.entries(texts)
    .filter(([id]) => isWanted(id))
    .map(([id, text]) => [id, compiledText(text)]);
  return JSON.stringify(Object.fromEntries(entries));
}

/** @type {(text: string) => unknown} */
function compiledText(text) {
  const message = compileMessageOrThrow(text);
  const [only] = message;
  return message.length === 1 && typeof only === 'string' ? only : message;
}
