import { ownValue } from '../../../../engine/kernel/own-value';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { halfWidth } from '../../../../engine/text/typed-signs';
import { meant, type Words } from '../../../shared/words';
import { optionFormsOf, readCommand, verbNames } from '../../model/shell/commands';
import { askedBy } from '../call-text';
import { hint } from './advice';

/** The words of a request for a line. If they differ from the typed ones, a `remark` says what might surprise. */
export interface CliLine {
  readonly words: Words;
  readonly isRewritten: boolean;
  readonly remark?: Sentence | undefined;
}

/** zkCli knows both kinds of quotes, and no escapes (MyCommandOptions.parseCommand). */
export const wordsOf = (line: string): Words =>
  (line.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));

/** The same with the quotes of a word processor. */
const curlyWordsOf = (line: string): Words =>
  (line.match(/"[^"]*"|'[^']*'|[“”][^“”]*[“”](?!\S)|[‘’][^‘’]*[‘’](?!\S)|\S+/g) ?? []).map((word) =>
    /^(?:".*"|'.*'|[“”].*[“”]|[‘’].*[‘’])$/.test(word) ? word.slice(1, -1) : word,
  );

/**
 * A scenario is strict, so that a typo does not pass. zkCli takes more: joined options, and any words after those that it needs. This
 * writes such a line in the words of a scenario. A line that already works stays as it is.
 */
export function readCliLine(line: string): CliLine {
  const typed = wordsOf(line);
  const rewritten = works(typed) ? null : rewrite(curlyWordsOf(line));
  const ofVersion = versionRemark(curlyWordsOf(line));
  if (rewritten !== null && readCommand(rewritten.words).ok && rewritten.words.join('\n') !== typed.join('\n'))
    return { ...rewritten, remark: ofVersion ?? rewritten.remark };
  const hasQuotes = /^(?:“.*”|‘.*’)$/.test(askedBy(typed).data);
  const remark = hasQuotes ? hint('curly') : typed.includes('#') && readCommand(typed).ok ? hint('comment') : undefined;
  return { words: typed, isRewritten: false, remark: ofVersion ?? remark };
}

/** ZooKeeper 3.4 took a last number as the version. So its tutorials show a failure where this write succeeds. */
function versionRemark([first = '', ...rest]: Words): Sentence | undefined {
  const verb = meant(['set', 'setAcl', 'delete'], halfWidth(first));
  const parsed = verb && parse(rest, optionFormsOf(verb));
  if (!verb || !parsed || parsed.options.includes('-v')) return undefined;
  const [version] = /^\d+(?=$| #| \/\/)/.exec(parsed.plain.slice(usedWords[verb]).join(' ')) ?? [];
  return version === undefined ? undefined : hint('version', version);
}

function works(words: Words): boolean {
  const read = readCommand(words);
  return read.ok && !('warnings' in read.value) && /^(?:\/|$)/.test(askedBy(words).path);
}

/** How many words besides options each command of zkCli uses. It ignores the others. */
const usedWords: Readonly<Record<string, number>> = {
  create: 3,
  set: 2,
  setAcl: 2,
  addauth: 2,
  get: 1,
  ls: 1,
  stat: 1,
  delete: 1,
  deleteall: 1,
  sync: 1,
  getAcl: 1,
  addWatch: 1,
  removewatches: 1,
  getEphemerals: 1,
  getAllChildrenNumber: 1,
  setquota: 1,
  listquota: 1,
  delquota: 1,
  connect: 1,
  config: 0,
  reconfig: 0,
  close: 0,
  whoami: 0,
};

/** After the path, any word sets a watch, and `delete` warns of it (retainCompatibility). */
const oldForms: Readonly<Record<string, readonly [fits: RegExp, otherwise: string]>> = {
  get: [/^(?:true|false|watch)$/, 'true'],
  ls: [/^(?:true|false|watch)$/, 'true'],
  stat: [/^(?:true|false|watch)$/, 'true'],
  delete: [/^-?\d{1,15}$/, '-1'],
};

function rewrite([first = '', ...rest]: Words): CliLine | null {
  const verb = meant(verbNames, halfWidth(first)) ?? '';
  const count = ownValue(usedWords, verb);
  const parsed = count === undefined ? null : parse(rest, optionFormsOf(verb));
  if (parsed === null) return null;
  const used = parsed.plain
    .slice(0, count)
    .map((word, i) => (isData(verb, i) || word.startsWith('/') ? word : halfWidth(word)));
  const extra = parsed.plain.slice(count);
  const [next] = extra;
  const [fits, otherwise] = ownValue(oldForms, verb) ?? [];
  const old = next === undefined || otherwise === undefined ? [] : [fits?.test(next) ? next : otherwise];
  const isComment = /^(?:#|\/\/)/.test(next ?? '');
  const isMisread = used.includes('#') || (isComment && old[0] === 'true');
  const ignored = isComment || verb === 'delete' ? [] : extra.slice(old.length);
  const remark = isMisread ? hint('comment') : ignored.length > 0 ? hint('ignored', ignored.join(' ')) : undefined;
  return { words: [verb, ...parsed.options, ...used, ...old], isRewritten: true, remark };
}

const isData = (verb: string, position: number): boolean =>
  position === 1 && ['create', 'set', 'addauth'].includes(verb);

/** Separates the options from the other words, as DefaultParser of Commons CLI does. Null if that changes what a word means. */
function parse(words: Words, forms: Words): { readonly options: Words; readonly plain: Words } | null {
  const [options, plain]: [string[], string[]] = [[], []];
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  for (let at = 0; at < end; at++) {
    const word = words[at] ?? '';
    const found = optionsIn(halfWidth(word), forms);
    if (found === null) plain.push(word);
    else options.push(...found);
    if (found !== null && forms.includes(`${found.at(-1)}:`)) {
      if (++at >= end) return null;
      options.push(halfWidth(words[at] ?? '').replace(/^\+/, ''));
    }
  }
  const data = words.slice(end + 1);
  return data.some((word) => isOption(word, forms)) ? null : { options, plain: plain.concat(data) };
}

const isOption = (word: string, forms: Words): boolean => forms.includes(word) || forms.includes(`${word}:`);

/** `-es` is `-e -s`, and both `-v3` and `-v=3` are `-v 3`. Null if the word is no option. */
function optionsIn(word: string, forms: Words): Words | null {
  if (!/^-./.test(word)) return null;
  if (isOption(word, forms)) return [word];
  const [name = ''] = word.split('=', 1);
  if (forms.includes(`${name}:`)) return [name, word.slice(name.length + 1)];
  const found = new Set<string>();
  for (let at = 1; at < word.length; at++) {
    const [option, value] = [`-${word[at]}`, word.slice(at + 1)];
    if (forms.includes(`${option}:`)) return value === '' ? [...found, option] : [...found, option, value];
    if (!forms.includes(option)) return null;
    found.add(option);
  }
  return [...found];
}
