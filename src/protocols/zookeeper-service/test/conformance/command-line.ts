import { eventText } from '../../model/shell/output';
import { clientIn, ensembleWith, isCommand, lastRequest, open, play, type Run } from './ensemble';
import { type Case, casesOf, numbered, outside, type Row, rowOf } from './report';

type Session = Case<unknown, { readonly printed: string }> & { readonly features?: object };

/** Sessions of the real zkCli with a standalone server. */
export const commandLineRows = (): readonly Row[] =>
  casesOf<unknown, { readonly printed: string }>('command_line.json')
    .filter(({ id }) => id.startsWith('zkcli'))
    .flatMap(rowsOf);

const mistake = 'the scenario language reports this mistake itself, before the run';
const older =
  'zkCli 3.8.0 warns about this older form or ignores its version; here it keeps the meaning that it had in 3.4';
const local = 'a command of the console, which needs no server';

/** What is not compared, and what replaces it. */
const exceptions: Readonly<Record<string, readonly [reason: string, standIn?: string]>> = {
  'create -e -c /z': [mistake],
  'create /i x world:anyone:q': [mistake, 'create /i x world:anyone:'],
  'create /i x nonsense': [mistake],
  'reconfig -add 4': [mistake],
  'config -c': ['the members have no client ports here'],
  'deleteall /zookeeper': [
    'zkCli can end the command before it has seen the failure; here it always reports it',
    'deleteall /zookeeper',
  ],
  "create /u 'single quoted'": ['the scenario language has only double quotes', 'create /u "single quoted"'],
  'get /a true': [older, 'get -w /a'],
  'ls /a true': [older, 'ls -w /a'],
  'set /a z 7': [older, 'set /a z'],
  'delete /a/d 7': [older, 'delete /a/d'],
  srvr: ['a four-letter word is a request to a server here'],
  ...Object.fromEntries(
    ['version', 'printwatches', 'printwatches off', 'history', 'redo 0', 'quit'].map((line) => [line, [local]]),
  ),
};

const withoutTimes = (text: string): string =>
  text
    .replaceAll(/time = .*/g, 'time')
    .replaceAll(/Owner = 0x\w{2,}/g, 'Owner')
    .trim();

/** Two threads of zkCli print, so an event can come before or after the answer. */
const watcherText = /\nWATCHER::\n\nWatchedEvent .*\n?/g;

function rowsOf({ id, steps, features }: Session): readonly Row[] {
  let run = open(ensembleWith({ servers: 1, clients: { A: {} }, config: features }), 'A');
  let printsWatches = true;
  return steps.map(({ do: line, printed }, index) => {
    const [reason, standIn] = exceptions[line] ?? [];
    const before = run;
    const command = `A ${(reason === undefined ? line : standIn)?.replace('127.0.0.1:2181', 'S1')}`;
    if (line === 'printwatches off') printsWatches = false;
    if (isCommand(run, command)) run = play(run, command, 'run 10ms');
    if (reason !== undefined) return outside(numbered(id, index), line, reason);
    // The server keeps the ids of a client in a hash set.
    const plain = (text: string) => (line === 'whoami' ? text.trim().split('\n').sort() : withoutTimes(text));
    const recorded = {
      output: plain(printed.replaceAll(watcherText, '')),
      events: printed.match(watcherText)?.map((text) => text.trim()) ?? [],
    };
    const output = run === before ? 'no command' : plain(lastRequest(run).output ?? '');
    return rowOf(numbered(id, index), line, recorded, {
      output,
      events: printsWatches ? eventsSince(before, run) : [],
    });
  });
}

const eventsSince = (before: Run, after: Run): readonly string[] =>
  clientIn(after, 'A')
    .events.slice(clientIn(before, 'A').events.length)
    .map(({ state, type, path }) => eventText(state, type, path).trim());
