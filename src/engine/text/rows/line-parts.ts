import { isSign, type Token, type Tokens, textOf, tokensIn, wordList } from '../line-tokens';
import { isBar, isEmptyEntry, isEntry, isRemark, isSquare } from './entries';
import { cutFields, type Field, holdsEntries } from './fields';
import { gap } from './gap';
import type { Line } from './lines';
import { isColon, isKnownName, type Name, nameAt } from './names';
import { marksIn, nonVoter, type ServerMarks } from './server-marks';
import { isDownWord, isFiller, isRole } from './vocabulary';

/** A line, cut as if it were a row: `name words (remark): body`, with fields anywhere. */
export interface Parts extends Line, Head, ServerMarks {
  readonly name: Name | null;
  readonly id: number | null;
  readonly fields: readonly Field[];
}

interface Head {
  /** The words before the body that no row needs. They make the line a sentence. */
  readonly words: Tokens;
  /** The sign after the name, or an empty text. */
  readonly colon: string;
  readonly remarks: readonly string[];
  readonly body: Tokens;
}

const isSentenceWord = wordList('is was has in 是 为');

export function partsOf(line: Line): Parts {
  const name = nameAt(line.tokens);
  const afterName = line.tokens.slice(name?.length ?? 0);
  const { fields, rest } = cutFields(afterName);
  const head = cutHead(rest, name);
  const myid = fields.find(({ column }) => column === 'myid')?.value.replace(/[()"]/g, '');
  const alias = nameAt(afterName);
  const id = myid === undefined ? (name?.id ?? (alias?.kind === 'server' ? alias.id : null)) : Number(myid);
  const marks = marksIn([...afterName, ...line.comment]);
  const isNonVoter = marks.isNonVoter || nonVoter.test(name?.text.replace(/[\d_]/g, ' ') ?? '');
  const parts = { ...line, ...head, ...marks, name, id, fields, isNonVoter };
  const labelled = fields.filter(({ column }) => holdsEntries(column));
  // Without a log, the words of `S1 is the leader` are a sentence.
  if (labelled.length === 0)
    return head.body.length === 0 &&
      (head.colon === '' || (rest.some(isRole) && !marks.isDown)) &&
      rest.some(isSentenceWord)
      ? { ...parts, words: rest }
      : parts;
  const body = tokensIn(labelled.map(({ value }) => value).join(' '));
  // With entries both before and after a label, the protocol gets both, and refuses the label.
  if (isEntry(head.body[0])) return { ...parts, fields: [], body: cutHead(afterName, name).body };
  return { ...parts, body, remarks: [...head.remarks, textOf(head.body)] };
}

function cutHead(tokens: Tokens, name: Name | null): Head {
  const words: Token[] = [];
  const remarks: string[] = [];
  const colonAt = tokens.findIndex((token) => isColon(token) || token.kind === 'number');
  let [colon, bars, at] = ['', 0, 0];
  for (const token of tokens) {
    const isInName = at < colonAt && isColon(tokens[colonAt]);
    if (isBar(token) && bars++ > 0) break;
    if (isColon(token) || isBar(token)) colon ||= token.text;
    else if (token.kind === 'group' && (isInName || isAboutServer(token, tokens[at + 1])))
      remarks.push(textOf(token.inner));
    else if (isFiller(token) || isDownWord(token)) bars = 0;
    else if (!isSign(token, ',', ';') && !(at === 0 && token.space === '' && isSign(token, '.', ')'))) {
      const isTypo = isKnownName(name) && token.text.length === 1 && token.kind === 'word' && isEntry(tokens[at + 1]);
      const isBody = isEntry(token) || isEmptyEntry(token) || isSquare(token) || (isTypo && words.length === 0);
      if (colon !== '' || (isBody && !isInName)) break;
      words.push(token);
    }
    at++;
  }
  return { words, colon, remarks, body: withGaps(tokens.slice(at)) };
}

/** `(term 8)` before a log is none of its entries. */
const isAboutServer = (group: Token, next: Token | undefined): boolean =>
  isRemark(group) ||
  (/^\(\p{L}{2}/u.test(group.text) &&
    !isEmptyEntry(group) &&
    (next?.kind === 'number' || isSquare(next) || isBar(next)));

/** An empty cell keeps its position. */
const withGaps = (tokens: Tokens): Tokens =>
  tokens.flatMap((token, i) => {
    const isEmptyCell = isBar(token)
      ? i === 0 || isBar(tokens[i - 1])
      : isSign(token, ',') && isSign(tokens[i - 1], ',');
    return isEmptyCell || (isSquare(token) && token.inner.length === 0) ? tokensIn(` ${gap} |`) : token;
  });
