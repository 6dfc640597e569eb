import { noMemory, readShellLine, type Seat, shownOf } from '../../../../engine/runs/shell-line';
import { serviceEntry } from '../../entries';
import { shell } from '../../explain/shell';
import { ensembleWith, open, play } from './ensemble';
import { type Case, casesOf, numbered, outside, type Row, rowOf } from './report';

type Session = Case<unknown, { readonly printed: string }> & { readonly features?: object; readonly servers?: number };

/** Sessions of the real zkCli with a standalone server, or with an ensemble. */
export const commandLineRows = (): readonly Row[] =>
  casesOf<unknown, { readonly printed: string }>('command_line.json')
    .filter(({ id }) => id.startsWith('zkcli'))
    .flatMap(rowsOf);

/** What is not compared. */
const exceptions: Readonly<Record<string, string>> = {
  'deleteall /zookeeper': 'zkCli can end the command before it has seen the failure; here it always reports it',
  srvr: 'a four-letter word is a request to a server here',
  quit: 'it ends the console; on the page it also runs `close`',
};

const withoutTimes = (text: string): string =>
  text
    .replaceAll(/time = .*/g, 'time')
    .replace(/version: 3\.8\.0.*/, 'version: 3.8.0')
    .replaceAll(/Owner = 0x\w{2,}/g, 'Owner')
    .trim();

/** Two threads of zkCli print, so an event can come before or after the answer. */
const watcherText = /\nWATCHER::\n\nWatchedEvent .*\n?/g;

function rowsOf({ id, steps, features, servers = 1 }: Session): readonly Row[] {
  let run = open(ensembleWith({ servers, clients: { A: {} }, config: features }), 'A');
  let memory = noMemory;
  const [user] = shell.users(run.trace.setup);
  return steps.map(({ do: line, printed }, index) => {
    const seat = { shell, entry: serviceEntry, trace: run.trace, user, memory } as unknown as Seat;
    const read = readShellLine(line, seat);
    memory = read.memory;
    if (read.type === 'command') run = play(run, read.command, 'run 10ms');
    const reason = exceptions[line];
    if (reason !== undefined) return outside(numbered(id, index), line, reason);
    const news = shownOf(shell.screen(run.trace, seat.user).printed, memory).filter(
      ({ step, prompt }) => step >= seat.trace.steps.length && prompt === null,
    );
    const textOf = (isEvent?: true) => news.flatMap((each) => (each.isEvent === isEvent ? each.text : []));
    // The server keeps the ids of a client in a hash set.
    const plain = (text: string) => (line === 'whoami' ? text.trim().split('\n').sort() : withoutTimes(text));
    const recorded = {
      output: plain(printed.replaceAll(watcherText, '')),
      events: printed.match(watcherText)?.map((text) => text.trim()) ?? [],
    };
    return rowOf(numbered(id, index), line, recorded, {
      output: plain((read.type === 'says' ? read.lines : textOf()).join('\n')),
      events: textOf(true).map((text) => text.trim()),
    });
  });
}
