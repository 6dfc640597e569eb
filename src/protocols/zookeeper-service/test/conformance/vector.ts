import {
  clientIn,
  codeOf,
  ensembleWith,
  eventsBetween,
  type Fields,
  lastRequest,
  open,
  play,
  type Result,
  type Run,
  send,
} from './ensemble';
import { type Row, rowOf } from './report';

/** Returns a function for vectors with this front matter. The clients A and B have started, unless `started` names others. */
export function vectorsWith(fields: Fields, started: readonly string[] = ['A', 'B']) {
  const start = open(ensembleWith({ clients: { A: { servers: [1] }, B: { servers: [3] } }, ...fields }), ...started);
  return (id: string, title: string, lines: readonly string[], note?: string): Row =>
    vector(start, { id, title, lines }, note);
}

interface Vector {
  readonly id: string;
  readonly title: string;
  readonly lines: readonly string[];
}

/**
 * Plays lines of a scenario, and compares what stands after each `=>`. A request without that must succeed. `$A` is the session of A.
 * - `A events =>` lists the events since the last such line.
 * - `A facts => name=value` are facts of a client, and `=> name=value` after a request are fields of its Stat.
 * - `=> ~text` is a part of the output. `=> a ; b` are the parts of a `multi`.
 * - A line that ends in `&` does not wait for its answer.
 */
function vector(start: Run, { id, title, lines }: Vector, note?: string): Row {
  const expected: Record<string, string> = {};
  const ours: Record<string, string> = {};
  const looked: Record<string, Run> = {};
  let run = start;
  for (const [index, line] of lines.entries()) {
    const text = line.replaceAll(/\$([A-Z])/g, (_, name) => clientIn(run, name).session ?? '');
    const [command = '', wanted] = text.split(/ => ?/);
    const [name = '', verb] = command.split(' ');
    const key = `${index + 1}: ${command}`;
    if (verb === 'events') {
      ours[key] = eventsBetween(looked[name] ?? start, run, name).join(', ');
      looked[name] = run;
    } else if (verb === 'facts') ours[key] = fieldsIn(wanted ?? '', { ...clientIn(run, name) });
    else if (command.endsWith(' &')) run = send(run, command.slice(0, -2));
    else {
      run = play(run, command);
      if (/^[A-Z]/.test(name)) ours[key] = wanted === undefined ? codeOf(run) : answerOf(run, wanted);
    }
    if (key in ours) expected[key] = wanted ?? 'OK';
  }
  return rowOf(id, title, expected, ours, note);
}

const fieldsIn = (wanted: string, values: Fields): string =>
  wanted.replaceAll(/(\w+)=\S*/g, (_, name) => `${name}=${values[name]}`);

function answerOf(run: Run, wanted: string): string {
  const { error, value, result, output } = lastRequest(run);
  if (wanted.startsWith('~')) return output?.includes(wanted.slice(1)) ? wanted : String(output);
  if (wanted.includes(' ; ')) return result?.parts?.map(partOf).join(' ; ') ?? String(error);
  if (result?.stat !== undefined && /^\w+=\w+( |$)/.test(wanted)) {
    const { czxid, mzxid, pzxid } = result.stat;
    const since = (zxid: unknown) => Number(zxid) - Number(czxid);
    return fieldsIn(wanted, { ...result.stat, mzxidAfterCzxid: since(mzxid), pzxidAfterCzxid: since(pzxid) });
  }
  return error ?? value ?? codeOf(run);
}

const partOf = ({ error, path, data, children }: Result): string =>
  error ?? path ?? data ?? children?.join(' ') ?? 'OK';

export const times = (count: number, linesOf: (index: number) => string | readonly string[]): readonly string[] =>
  Array.from({ length: count }, (_, index) => linesOf(index)).flat();
