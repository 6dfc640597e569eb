import {
  mapDelete,
  mapEntries,
  mapGet,
  mapSet,
  mapSize,
  type PersistentMap,
} from '../../../engine/kernel/persistent-map';
import type { Command, Numbered, Write } from './commands';
import { holds, type RaftRule } from './rules';
import type { RaftContext, RaftResult } from './state';

/** What the committed entries have made. All servers execute the same entries, so they all get the same. */
export interface StateMachine {
  readonly data: PersistentMap<string>;
  readonly sessions: Sessions;
}

/** What a server remembers of its clients, so that it executes no command twice (section 6.3). */
export interface Sessions {
  /** How many clients have opened one. No number is used again, or a late command of an old client could look new. */
  readonly opened: number;
  readonly open: PersistentMap<Session>;
}
export interface Session {
  /** The last command that was executed. A client waits for an answer before it sends the next one, so one is enough. */
  readonly number: number;
  readonly value: string | null;
  /** The index of the last entry of this client. */
  readonly used: number;
}

export const noSessions: Sessions = { opened: 0, open: null };
export const emptyMachine: StateMachine = { data: null, sessions: noSessions };

export const clientName = (client: number): string => `C${client}`;

export interface Executed {
  readonly machine: StateMachine;
  readonly result: RaftResult;
  /** How the server has decided about a numbered command. */
  readonly rule: RaftRule | null;
}

const done: RaftResult = { error: null, value: null };

/** Nothing but the entry and the entries before it may decide here. With a clock or chance, the servers would differ. */
export function execute(
  { machine, config, rulesOff }: Pick<RaftContext, 'machine' | 'config' | 'rulesOff'>,
  index: number,
  command: Command,
): Executed {
  switch (command.type) {
    case 'none':
    case 'members':
      return { machine, result: done, rule: null };
    case 'get':
      return { machine, result: { error: null, value: mapGet(machine.data, command.key) ?? null }, rule: null };
    case 'set':
    case 'increment':
      return written(machine, command);
    case 'session':
      return opened(machine, index, config.sessions);
    case 'numbered':
      return executeOnce(machine, index, command, holds(rulesOff, 'remembers-answers'));
  }
}

function written({ data, sessions }: StateMachine, write: Write): Executed {
  if (write.type === 'set')
    return { machine: { data: mapSet(data, write.key, write.value), sessions }, result: done, rule: null };
  // A text that is no number counts as 0.
  const value = String((Number(mapGet(data, write.key)) || 0) + 1);
  return { machine: { data: mapSet(data, write.key, value), sessions }, result: { error: null, value }, rule: null };
}

/** Figure 6.1, RegisterClient, step 3. */
function opened({ data, sessions }: StateMachine, index: number, most: number): Executed {
  const client = sessions.opened + 1;
  const all = mapSet(sessions.open, String(client), { number: 0, value: null, used: index });
  const open = mapSize(all) > most ? mapDelete(all, leastUsed(all)) : all;
  const result = { error: null, value: clientName(client) };
  return { machine: { data, sessions: { opened: client, open } }, result, rule: null };
}

/** By the log, not by a clock: all servers must forget the same client at the same entry. */
function leastUsed(open: PersistentMap<Session>): string {
  const all = [...mapEntries(open)].toSorted(([, a], [, b]) => a.used - b.used);
  return all[0]?.[0] ?? '';
}

/** Figure 6.1, ClientRequest, steps 3 to 6. */
function executeOnce(machine: StateMachine, index: number, command: Numbered, remembers: boolean): Executed {
  const { client, number, write } = command;
  const { opened, open } = machine.sessions;
  const session = mapGet(open, String(client));
  // The server no longer knows whether it has executed this command. With a new session, it could execute it again.
  if (session === undefined || (number < session.number && remembers))
    return { machine, result: { error: 'SESSIONEXPIRED', value: null }, rule: 'session-expired' };
  // Step 4: the client did not get its answer and has sent the command again.
  const isKnown = number === session.number && remembers;
  const next = isKnown ? { machine, result: { error: null, value: session.value } } : written(machine, write);
  const used = mapSet(open, String(client), { number, value: next.result.value, used: index });
  return {
    machine: { data: next.machine.data, sessions: { opened, open: used } },
    result: next.result,
    rule: isKnown ? 'answer-repeated' : 'command-executed',
  };
}
