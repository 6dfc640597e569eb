import type { LogNotation, ReadLog, TypedLog } from '../../../../engine/contract/start-board';
import { cutAt, textOf, tokensIn } from '../../../../engine/text/line-tokens';
import { isRemark, wordsIn } from '../../../../engine/text/rows/entries';
import { gap } from '../../../../engine/text/rows/gap';
import type { Proposal } from '../../model/state';

/** Only words such as `acceptor` tell proposals from the terms and commands of Raft. */
export const notationFor = (slots: number): LogNotation => ({
  name: 'rows.asProposals',
  fit(typed) {
    if (
      !typed.some(({ source }) => /(?:^\W*|[|,\t] ?)(?:acceptor|接受者)|(?:accepted|promised)[ :=(]+\d/i.test(source))
    )
      return 0;
    const hasSlots = typed.some((log) => entriesIn(logOf(log).words).length > 1);
    return hasSlots === slots > 1 ? 3 : 0;
  },
  read(typed) {
    const logs = typed.map(logOf);
    return { ok: true, logs, notes: [], skipped: logs.flatMap(({ skipped }) => skipped) };
  },
});

/** `ballot 7, value red` and `(n=7, v=red)`. */
const withLabels = /^\W*(?:n|ballot|proposal|round)[ =:]+(\d+)[ ,]+(?:with )?(?:v|value)[ =:]+/i;

function logOf({ text, fields }: TypedLog): ReadLog & { readonly skipped: readonly string[] } {
  const tokens = tokensIn(text.replace(withLabels, '$1:').replace(/^(?:nothing|none) accepted$/i, gap));
  // In `3 (red)`, the word is the value.
  const [entries, remark] = cutAt(
    tokens,
    (token, i) => i === tokens.length - 1 && isRemark(token) && !/^[\d:]/.test(tokens[i - 1]?.text ?? ''),
  );
  const [promised] = wordsIn(fields.find(({ column }) => column === 'promised')?.value ?? '');
  const unused = fields.filter(({ column }) => !['promised', 'log', 'myid'].includes(column));
  return {
    words: wordsIn(textOf(entries)),
    texts: promised === undefined ? {} : { promised },
    skipped: [...unused.map((field) => field.text), textOf(remark)],
  };
}

/** Joins each ballot with its value: `3: x`, `3 : x` and `3 x` all become `3:x`. */
export function entriesIn(words: readonly string[]): readonly string[] {
  const entries: string[] = [];
  for (const word of words) {
    const ballot = /^(\d+):?$/.exec(entries.at(-1) ?? '')?.[1];
    if (ballot === undefined || word === gap || /^\d+:/.test(word)) entries.push(word);
    else entries.splice(-1, 1, `${ballot}:${word.replace(/^:/, '')}`);
  }
  return entries;
}

/** Reads `3:x` or `3:"two words"`. */
export function proposalIn(entry: string): Proposal | null {
  const [, ballot, quoted, plain] = /^(\d+):(?:"(.*)"|([^"]+))$/.exec(entry) ?? [];
  const value = quoted?.replaceAll('""', '"') ?? plain;
  return value === undefined ? null : { ballot: Number(ballot), value };
}

export function entryOf(proposal: Proposal | null): string {
  if (proposal === null) return gap;
  const { ballot, value } = proposal;
  return `${ballot}:${/^[\w.=+-]+$/.test(value) ? value : `"${value.replaceAll('"', '""')}"`}`;
}
