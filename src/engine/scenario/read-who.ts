import type { Dialect } from '../contract/dialect';
import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import type { Who } from './command';
import type { Cursor } from './cursor';
import type { Token } from './tokens';

/** All processes and roles by name, in lower case. */
export type Names = ReadonlyMap<string, Named>;
type Named = { readonly type: 'process'; readonly id: ProcessId } | { readonly type: 'role'; readonly role: string };

export const namesOf = <P extends ProtocolTypes>({ processes }: Setup<P>, { roles }: Dialect<P>): Names =>
  new Map<string, Named>([
    ...Object.keys(roles).map((role) => [role, { type: 'role', role }] as const),
    ...processes.map(({ id, name }) => [name.toLowerCase(), { type: 'process', id }] as const),
  ]);

/** The valid names, for an error message. */
export function whoExpected(names: Names, textId = 'scenario.process'): string {
  const all = [...names].flatMap(([name, { type }]) => (type === 'process' ? [name.toUpperCase()] : []));
  const roles = [...names].flatMap(([name, { type }]) => (type === 'role' ? [name] : []));
  const shown = all.length <= shownNames ? all : [...all.slice(0, shownNames - 1), '...', all[all.length - 1]];
  return `${textId} ${[...shown, ...roles].join(', ')}`;
}
const shownNames = 9;

/** Finds a process by name, or returns null. */
export function whoOf(token: Token | undefined | null, names: Names): Who | null {
  if (token === undefined || token === null || token.isQuoted) return null;
  const who = names.get(token.text.toLowerCase());
  return who === undefined ? null : { ...who, column: token.column };
}

/** Reads the name of one process. */
export function takeWho(cursor: Cursor, names: Names): Who | null {
  const who = whoOf(cursor.peek(), names);
  if (who === null) return cursor.fail(whoExpected(names));
  cursor.skip();
  return who;
}

/** Reads names up to the end of the line, or to a word that matches `end`. `all` means every process. */
export function takeEach(cursor: Cursor, names: Names, end = /^\/$/): readonly Who[] | null {
  const token = cursor.peek();
  if (token?.text.toLowerCase() === 'all' && !token.isQuoted) {
    cursor.skip();
    return [...names.values()].flatMap((who) => (who.type === 'process' ? [{ ...who, column: token.column }] : []));
  }
  const found: Who[] = [];
  for (let who = whoOf(cursor.peek(), names); who !== null; who = whoOf(cursor.peek(), names)) {
    if (found.some((other) => sameWho(other, who))) return cursor.fail('scenario.processOnce');
    found.push(who);
    cursor.skip();
  }
  const next = cursor.peek();
  const isComplete = found.length > 0 && (next === null || end.test(next.text.toLowerCase()));
  return isComplete ? found : cursor.fail(whoExpected(names));
}

export const sameWho = (a: Who, b: Who): boolean =>
  a.type === 'process' ? b.type === 'process' && a.id === b.id : b.type === 'role' && a.role === b.role;
