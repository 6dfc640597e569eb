import { typedQuoteAt } from '../../../../engine/text/typed-quotes';
import { isRecord } from '../../../shared/fields';

type Fields = Readonly<Record<string, unknown>>;

/** The recipes get straight double quotes in place of curly and single ones. */
export function withProperQuotes(fields: Fields): Fields {
  if (!isRecord(fields.programs)) return fields;
  const proper = (text: unknown): unknown => {
    if (Array.isArray(text)) return text.map(proper);
    return typeof text === 'string' ? text.split('\n').map(properLine).join('\n') : text;
  };
  const programs = Object.entries(fields.programs).map(([name, text]) => [name, proper(text)]);
  return { ...fields, programs: Object.fromEntries(programs) };
}

function properLine(line: string): string {
  const words = /"[^"]*"|#.*|\S+/g;
  let [proper, done] = ['', 0];
  for (let word = words.exec(line); word !== null; word = words.exec(line)) {
    const quoted = /^"[^"]*"$/.test(word[0]) ? null : typedQuoteAt(line, word.index);
    // A recipe has no escapes. So a text with a double quote can stand only as a bare word.
    if (
      quoted === null ||
      /\S/.test(line.charAt(quoted.end)) ||
      (/["\n]/.test(quoted.text) && /^"|\s/.test(quoted.text))
    )
      continue;
    proper += line.slice(done, word.index) + (quoted.text.includes('"') ? quoted.text : `"${quoted.text}"`);
    done = quoted.end;
    words.lastIndex = done;
  }
  return proper + line.slice(done);
}
