import { typedQuoteAt } from './typed-quotes';
import { halfWidth } from './typed-signs';

/**
 * JSON with proper signs in place of those that people type or paste: curly and single quotes, full-width punctuation and unusual
 * spaces. Texts in proper quotes stay as they are, and so do the lines.
 */
export function properJson(text: string): string {
  const next = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|['\u0080-\uffff]/g;
  let [proper, done] = ['', 0];
  for (let found = next.exec(text); found !== null; found = next.exec(text)) {
    const { 0: sign, index } = found;
    if (sign.startsWith('"')) continue;
    const quoted = typedQuoteAt(text, index);
    proper += text.slice(done, index) + (quoted === null ? halfWidth(sign) : JSON.stringify(quoted.text));
    done = quoted?.end ?? next.lastIndex;
    next.lastIndex = done;
  }
  return proper + text.slice(done);
}
