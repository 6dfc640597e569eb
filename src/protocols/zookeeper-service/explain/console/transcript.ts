import { shellWords } from '../../../../engine/contract/shell';
import { halfWidth } from '../../../../engine/text/typed-signs';
import { fourLetterWords } from '../../model/server/four-letter-words';
import { verbNames } from '../../model/shell/commands';
import { prompt, removed } from './advice';
import { readPipedWord } from './piped-word';

/** A line number or signs of Markdown can come before it, but not the `#` of a comment. */
const zkCliPrompt = /^([^\p{L}#]{0,20}?)(?:\[zk(?:shell)?[:：](?:[^[\]]|\[[^[\]]*\]){0,500}\]\s*)+/u;

const verbs: readonly string[] = [...verbNames, ...shellWords, ...fourLetterWords, ...removed.keys()];

/** For each line of a tutorial, the command after its prompt, or null. Where the author starts zkCli again, it is `connect`. */
export function promptedCommands(lines: readonly string[]): readonly (string | null)[] {
  const commands = afterPrompts(lines);
  const last = commands.findLastIndex((command) => command !== null);
  const quits = new Set(gapsIn(lines, commands).map(({ quitAt }) => quitAt));
  return commands.map((command, i) => (quits.has(i) || (i < last && isQuit(command)) ? 'connect' : command));
}

/** Whether a tutorial may go on in another session. It can also be a second window, while the first session stays open. */
export const mayChangeSession = (lines: readonly string[]): boolean =>
  gapsIn(lines, afterPrompts(lines)).some(({ isDoubtful }) => isDoubtful);

const isQuit = (command: string | null): boolean => /^quit(?!\S)/.test(command ?? '');

function afterPrompts(lines: readonly string[]): readonly (string | null)[] {
  const ofZkCli = lines.map((line) => afterZkCliPrompt(line.trim()));
  const hasZkCliPrompt = ofZkCli.some((command) => command !== null);
  return lines.map((line, i) => ofZkCli[i] ?? afterOtherPrompt(line.trim(), hasZkCliPrompt));
}

/** What the lines between two commands say about the session. */
interface Gap {
  /** The line of a `quit` without a prompt, if zkCli has surely started again after it. */
  readonly quitAt: number | null;
  readonly isDoubtful: boolean;
}

function gapsIn(lines: readonly string[], commands: readonly (string | null)[]): readonly Gap[] {
  // A four-letter word comes from another program.
  const typed = commands.flatMap((command, i) => (command === null || readPipedWord(command) !== null ? [] : i));
  return typed.slice(1).flatMap((to, i) => {
    const from = typed[i] ?? 0;
    if (/^(?:quit|close|connect)(?!\S)/.test(commands[from] ?? '')) return [];
    const between = lines.slice(from + 1, to);
    const [before, after] = [numberOf(lines[from]), numberOf(lines[to])];
    // The output of `help` lists `quit` too, so that line alone proves nothing.
    const quit = commands[from] === 'help' ? -1 : between.findLastIndex((line) => bareQuit.test(line));
    const startsAfter = (index: number): boolean => between.slice(index + 1).some((line) => zkCliStart.test(line));
    if (quit !== -1 && (after < before || after === 0 || startsAfter(quit)))
      return { quitAt: from + 1 + quit, isDoubtful: false };
    const isQuitAlone = quit !== -1 && !(after > before);
    return { quitAt: null, isDoubtful: isQuitAlone || startsAfter(-1) || (after === 0 && before > 0) };
  });
}

const bareQuit = /^[\s>$%`*]{0,20}quit[\s`*]{0,20}(?:(?:#|\/\/).*)?$/;
const zkCliStart = /\bzkCli\.(?:sh|cmd)\b|^\W{0,20}zkCli(?: -|\s*$)|^\s*Welcome to ZooKeeper!/;

/** zkCli counts its commands from 0. NaN if the prompt has no number. */
const numberOf = (line = ''): number => Number(/(\d{1,9})\]\s*$/.exec(zkCliPrompt.exec(line.trim())?.[0] ?? '')?.[1]);

function afterZkCliPrompt(line: string): string | null {
  const [start, before = ''] = zkCliPrompt.exec(line) ?? [];
  if (start === undefined) return null;
  const rest = line.slice(start.length);
  const [markup] = /[`*]+$/.exec(before) ?? [];
  const command = markup !== undefined && rest.includes(markup) ? rest.slice(0, rest.indexOf(markup)) : rest;
  // Other threads of zkCli print events and dated log lines behind a waiting prompt.
  return /^(?!WATCHER::|WatchedEvent )[A-Za-z]/.test(halfWidth(command)) ? command : null;
}

/** Some authors shorten the prompt of zkCli to one sign. Next to the real prompt, `$ ls /` is a command of the shell. */
function afterOtherPrompt(line: string, hasZkCliPrompt: boolean): string | null {
  const command = line.replace(prompt, '');
  if (command === line) return null;
  const [verb = ''] = command.split(/\s/, 1);
  const isOfZkCli = !hasZkCliPrompt && /^[$%>-]/.test(line) && verbs.includes(verb);
  return isOfZkCli || readPipedWord(command) !== null ? command : null;
}
