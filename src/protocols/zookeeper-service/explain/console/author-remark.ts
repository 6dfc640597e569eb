import { halfWidth } from '../../../../engine/text/typed-signs';

const word = /"[^"]*"|'[^']*'|“[^”]*”|‘[^’]*’|\S+/g;
const mark = /^(?:#+|\/\/+|<-+|<=+|←|-+>|→)/;

/**
 * A command of a tutorial without the remark that its author has added later. zkCli would take that as data, an ACL or a watch.
 * Quoted words stay, and so does data such as `#ff0000`.
 */
export function withoutRemark(command: string): string {
  const matches = [...command.matchAll(word)];
  const words = matches.map(([text]) => halfWidth(text));
  const [verb = ''] = words;
  const path = words.findIndex((each) => each.startsWith('/'));
  const last = verb === 'addauth' ? 2 : path + Number(['create', 'set', 'setAcl'].includes(verb));
  const start = matches.find(({ index }, i) => {
    const [text = '', next] = words.slice(i, i + 2);
    if (i === 0) return false;
    // The value of an option can stand between the path and the data.
    const canBeArgument =
      i <= last ||
      (i === last + 2 && /^-[tv]$/.test(words[last] ?? '')) ||
      (i === last + 1 && /^-[-a-z]{1,2}$/.test(words[last] ?? ''));
    if (!canBeArgument) {
      const isApart = /\s\s|[\t\u3000]/.test(command.slice(index - 2, index));
      return (
        mark.test(text) ||
        (path !== -1 && (/^(?:\(|--(?![a-z])|\/\*)/.test(text) || (isApart && /^\p{sc=Han}/u.test(text))))
      );
    }
    if (!mark.test(text)) return false;
    if (text.replace(mark, '') === '') return next !== undefined;
    // Only `create` works without data.
    return verb === 'create' && i > path && (/\p{sc=Han}/u.test(text) || /^\p{L}+$/u.test(next ?? ''));
  });
  return start === undefined ? command : command.slice(0, start.index).trimEnd();
}
