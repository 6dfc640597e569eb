import { patternOf, proposedOrderIn } from './proposed-order';
import { isProblem, type Problem, problemAt, type Reading, remark } from './reading';
import type { Row } from './row';
import { problemIn, type RowCall, readRows, rowsIn } from './rows';
import { shortCallAt } from './short-call';

const separator = /[-\s,;./|>*`$·•_▶►]*/y;
const name =
  /((?:(?:process(?:or)?|client|thread|node|进程|客户端) )?\p{L}[\p{L}\d_{}]*(?: (?:\d+|[a-z]))?|\d+)[*$ ]{0,3}:/iuy;
/** A usual name needs no colon at the start of a line, as in a table, or before the calls of the next client in that line. */
const bareName =
  /((?![WRwr]\w?\d)\p{L}+[ _]?\d+|(?:[Pp]rocess |[Cc]lient |[Tt]hread |(?:进程|客户端) ?)?(?![WR])[A-Z])(?=[-\s|*$].)/uy;
/** `Alice` is a name, but `Then` is none. */
const unusualName = /(?:\p{Lu}\p{Ll}{2,}|\p{sc=Han}+) +/uy;

/** Reads rows such as `P1: W(x)a R(x)b` (Tanenbaum and van Steen). Their `from` and `to` only keep each client's order. */
export function readTextbook(lines: readonly string[]): Reading | Problem {
  const rows = rowsIn(lines);
  if (isProblem(rows)) return rows;
  const heading = rows.find(({ kind, text }) => kind === 'heading' || (kind === 'drawing' && /\d/.test(text)));
  let hasNames: boolean | undefined;
  const read = readRows(rows, (row) => {
    const calls = callsIn(row);
    if (isProblem(calls)) return calls;
    // After a name or a heading, a row without one could continue that client, be another, or have a column for each.
    if (calls.length === 0 || (heading !== undefined && heading.line < row.line)) hasNames = true;
    for (const { client, position } of calls) {
      hasNames ??= client !== null;
      if (hasNames !== (client !== null)) return problemAt(position, row.text.trim(), 'notation.expected.name');
    }
    return calls;
  });
  if (isProblem(read)) return read;
  const order = proposedOrderIn(read.operations);
  const unclear = rows.find(({ line }) => line === (order?.position ?? order)?.line);
  if (unclear !== undefined) return problemIn(unclear, 0, 'notation.expected.noOrder');
  return {
    ...read,
    operations: read.operations.map((each, i) => ({ ...each, from: 2 * i, to: 2 * i + 1, isUntimed: true })),
    remarks: [remark('notation.textbook', { count: read.operations.length }), ...read.remarks],
  };
}

function callsIn(row: Row): readonly RowCall[] | Problem {
  const { text } = row;
  const match = (pattern: RegExp, index: number): RegExpExecArray | null => {
    pattern.lastIndex = index;
    return pattern.exec(text);
  };
  const next = (index: number): number => index + (match(separator, index)?.[0].length ?? 0);
  const calls: RowCall[] = [];
  let client: string | undefined;
  const bareNameAt = (at: number): RegExpExecArray | null => {
    const usual = match(bareName, at);
    if (at === next(0)) return usual;
    // Any other word between two calls could be a value or a mistyped call.
    const isSibling = usual !== null && client !== undefined && patternOf(usual[0]) === patternOf(client);
    return isSibling && shortCallAt(text, next(at + usual[0].length)) !== null ? usual : null;
  };
  for (let at = next(0); at < text.length;) {
    const call = shortCallAt(text, at);
    if (call === null) {
      const label = match(name, at) ?? bareNameAt(at);
      if (label === null) {
        const [word] = match(unusualName, at) ?? [];
        const isBeforeCall = word !== undefined && shortCallAt(text, at + word.length) !== null;
        return problemIn(row, at, isBeforeCall ? 'notation.expected.colon' : 'notation.expected.short');
      }
      client = label[1];
      at = next(at + label[0].length);
    } else {
      // In `P1 R(x) P2 W(x)1`, the read lacks its value.
      const isName = /\d/.test(call.value) && text[at + call.length - call.value.length - 1] === ' ';
      if (isName && bareNameAt(at + call.length - call.value.length))
        return problemIn(row, at, 'notation.expected.short');
      calls.push({ call, position: row.positionOf(at), client: client ?? null, from: 0, to: 0 });
      at = next(at + call.length);
    }
  }
  return withSubscripts(calls, row);
}

/** A subscript names the process. But in a named row, different ones could also count its operations. */
function withSubscripts(calls: readonly RowCall[], row: Row): readonly RowCall[] | Problem {
  const differs = calls.find(({ client, call }, i) => {
    const before = calls[i - 1];
    return client !== null && before?.client === client && before.call.subscript !== call.subscript;
  });
  if (differs) return problemAt(differs.position, row.text.trim(), 'notation.expected.subscript');
  return calls.map((each) => ({ ...each, client: each.client ?? each.call.subscript?.replace(/^\d/, 'P$&') ?? null }));
}
