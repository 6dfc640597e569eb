import { isSign, splitAt, type Token, type Tokens, textOf, tokensIn } from '../line-tokens';
import { isEmptyEntry, isEntry, isRemark, isSquare } from './entries';
import { cutFields, hasIdField, holdsEntries, startsField } from './fields';
import { columnsIn, isCommentLine, type Line, withoutMarks } from './lines';
import { isColon, isKnownName, type Name, nameAt } from './names';
import { type Column, isDownWord, isFiller } from './vocabulary';

/** More than any cluster needs, also in a table with a line for each index. */
export const mostLines = 2000;

/** Gives each server a line of its own. `headings` can say that a tuple is a vote. */
export function splitLines(lines: readonly Line[], headings: readonly (readonly Column[])[]): readonly Line[] {
  const hasOneList = lines.filter(({ tokens }) => tokens.some(({ inner }) => inner.some(isSquare))).length === 1;
  const hasVotes = headings.some((columns) => columns.includes('myid'));
  let count = 0;
  return lines.flatMap((line) => {
    if (count > mostLines || line.kind !== undefined || isCommentLine(line.tokens)) return line;
    const parts = itemsOfList(line.tokens, hasOneList)
      .map((tokens) => withoutMarks(tokens.filter(({ inner }) => columnsIn(inner) === null)))
      .flatMap(forEachName)
      .flatMap((tokens) =>
        line.isTableRow ? [tokens] : splitAtNames(tokens).flatMap((part) => splitAtVotes(part, hasVotes)),
      )
      .map(withoutMarks);
    count += parts.length;
    return parts.map((tokens, i) => ({
      ...line,
      tokens,
      source: parts.length === 1 ? line.source : textOf(tokens),
      comment: i === parts.length - 1 ? line.comment : [],
    }));
  });
}

/** The logs in `[[1, 1], [1]]` or `{"a": [1], "b": [2]}`. If several lines have lists of lists, each is a log of pairs. */
function itemsOfList(tokens: Tokens, hasOneList: boolean): readonly Tokens[] {
  const split = (list: Tokens): readonly Tokens[] =>
    splitAt(list, (token, i) => isSign(token, ',') && /^[[{]/.test(list[i - 1]?.text ?? ''));
  if (isSign(tokens[0], '[', '{') || isSign(tokens.at(-1), ']', '}')) return split(tokens);
  const bare = withoutMarks(tokens);
  const list = bare.at(-1);
  if (list?.kind !== 'group' || nameAt(bare) !== null || bare.slice(0, -1).some(isEntry)) return [tokens];
  const isMap = list.text[0] === '{' && !hasIdField(list) && nameAt(withoutMarks(list.inner)) !== null;
  return isMap || list.inner.some(hasIdField) || (hasOneList && isSquare(list.inner[0])) ? split(list.inner) : [tokens];
}

/** `S2, S3: 1 1` and `S2-S4: 1 1` give several servers the same log. */
function forEachName(tokens: Tokens): readonly Tokens[] {
  const colon = tokens.findIndex((token) => isSign(token, ':'));
  const items = textOf(tokens.slice(0, Math.max(0, colon))).split(/,? and |[,/&和]/);
  const ranges = items.map((item) => /^ ?(\p{L}*) ?(\d\d?)(?: ?(?:[~-]|\.\.) ?(?:\1)? ?(\d\d?))? ?$/u.exec(item));
  const stem = ranges[0]?.[1];
  if (!stem || ranges.length > 10 || ranges.some((range) => range === null || (range[1] || stem) !== stem))
    return [tokens];
  const ids = ranges.flatMap((range) => {
    const [from, to] = [Number(range?.[2]), Number(range?.[3] ?? range?.[2])];
    return Array.from({ length: Math.abs(to - from) + 1 }, (_, i) => Math.min(from, to) + i);
  });
  return ids.length === 1 ? [tokens] : ids.map((id) => [...tokensIn(`${stem}${id}`), ...tokens.slice(colon)]);
}

/** `S1: 1 2  S2: 1` has two servers, and `The logs are S1: 1 2` begins with prose. */
function splitAtNames(tokens: Tokens): readonly Tokens[] {
  const starts = [0];
  let first = nameAt(tokens);
  let hasLog = false;
  for (let at = first?.length ?? 1; at < tokens.length; at++) {
    const name = nameAt(tokens, at);
    hasLog ||= tokens[at - 1]?.kind === 'group' || isEntry(tokens[at - 1]) || isColon(tokens[at - 1]);
    // In `S1 leader: 1`, both words are one name.
    if (name === null || (!hasLog && isKnownName(first)) || !startsRow(tokens, at, name, first)) continue;
    if (name.kind === 'role' && awaitsLog(tokens.slice(starts.at(-1), at), tokens[at])) continue;
    starts.push(at);
    [first, hasLog] = [name, false];
    at += name.length - 1;
  }
  return starts.map((start, i) => tokens.slice(start, starts[i + 1]));
}

const longestHead = 24;

/** In `myid=1 leader: 8` and `alpha (leader): 1 1`, the role belongs to the server before it. */
function awaitsLog(head: Tokens, role: Token | undefined): boolean {
  if (head.length > longestHead) return false;
  const { fields, rest } = cutFields(head);
  if (rest.some(isEntry) || fields.some(({ column }) => holdsEntries(column))) return false;
  return fields.some(({ column }) => column === 'myid') || (role?.kind === 'group' && rest.length === 1);
}

function startsRow(tokens: Tokens, at: number, name: Name, first: Name | null): boolean {
  const before = tokens[at - 1];
  const after = tokens
    .slice(at + name.length, at + name.length + 8)
    .filter((token) => !isRemark(token) && !isFiller(token));
  const hasColon = isSign(after[0], ':') || (isColon(after[0]) && (name.kind === 'server' || isSquare(after[1])));
  const log = after.slice(Number(hasColon));
  const hasLog =
    log.slice(0, 1).some((token) => isEntry(token) || isEmptyEntry(token) || isDownWord(token)) || startsField(log, 0);
  const isSibling = name.family === first?.family;
  const isValue = isSign(before, ':') && tokens[at - 2]?.kind === 'number' && name.kind !== 'server';
  if (isValue || isSign(before, '=', '->') || name.kind === 'title') return false;
  if (!hasLog) return hasColon && isSibling && name.id !== null;
  if (name.kind === 'other') return hasColon && isSibling && (isSign(before, ';') || log[0]?.kind !== 'number');
  if (!hasColon && !hasIdField(log[0]))
    return isSibling && (isSign(before, ';') || (isSign(before, ',') && name.kind === 'server'));
  return (
    isSibling ||
    isSign(before, ';') ||
    (name.kind === 'server' && name.id !== null) ||
    !(isKnownName(first) || first?.kind === 'numbered')
  );
}

/** `(2, 14, 1), (2, 15, 2)` are the votes of two servers. */
function splitAtVotes(tokens: Tokens, hasVotes: boolean): readonly Tokens[] {
  const isVote = (token: Token): boolean => hasIdField(token) || (hasVotes && isEntry(token) && token.inner.length > 1);
  const votes = tokens.filter(isVote);
  if (votes.length < 2 || isKnownName(nameAt(tokens))) return [tokens];
  const words = tokens.filter((token) => !isVote(token));
  const prose = words.some(({ kind }) => kind !== 'sign') ? [[...tokensIn('#'), ...tokensIn(` ${textOf(words)}`)]] : [];
  return [...prose, ...votes.map((vote) => [vote])];
}
