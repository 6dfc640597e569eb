import { lossesOf, mostForgotten } from '../kernel/losses';
import type { Protocol, ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import type { CommandBody, Who } from './command';
import { type Cursor, takeAs, takeWord } from './cursor';

/** What can follow the process in `forget`. Until the command runs, a role can mean any process. */
export function lossesFor<P extends ProtocolTypes>(protocol: Protocol<P>, { processes }: Setup<P>, who: Who) {
  const meant = processes.filter(({ id }) => who.type !== 'process' || who.id === id);
  return [...new Map(meant.flatMap(({ kind }) => lossesOf(protocol, kind)))];
}

export const lossExpected = (names: readonly string[]): string =>
  names.length === 0 ? 'scenario.noLoss' : `scenario.loss ${names.join(', ')}`;

/** Reads `vote`, `entry` or `entries 3`. */
export function takeForgotten<P extends ProtocolTypes>(
  protocol: Protocol<P>,
  setup: Setup<P>,
  cursor: Cursor,
  who: Who,
): CommandBody<P> | null {
  const losses = lossesFor(protocol, setup, who);
  const column = cursor.peek()?.column ?? 0;
  for (const [what, { plural }] of losses) {
    if (takeWord(cursor, what)) return { verb: 'forget', who, what: { column, text: what }, count: 1 };
    if (plural === undefined || !takeWord(cursor, plural)) continue;
    const count = takeAs(cursor, readCount, `scenario.lossCount ${mostForgotten}`);
    return count === null ? null : { verb: 'forget', who, what: { column, text: what }, count };
  }
  return cursor.fail(lossExpected(losses.map(([name]) => name)));
}

const readCount = (text: string): number | null =>
  /^[1-9]\d*$/.test(text) && Number(text) <= mostForgotten ? Number(text) : null;
