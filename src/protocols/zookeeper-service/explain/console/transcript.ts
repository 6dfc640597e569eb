import { shellWords } from '../../../../engine/contract/shell';
import { halfWidth } from '../../../../engine/text/typed-signs';
import { fourLetterWords } from '../../model/server/four-letter-words';
import { verbNames } from '../../model/shell/commands';
import { prompt, removed } from './advice';
import { readPipedWord } from './piped-word';

/** A line number or signs of Markdown can come before it, but not the `#` of a comment. */
const zkCliPrompt = /^([^\p{L}#]{0,20}?)(?:\[zk(?:shell)?[:：](?:[^[\]]|\[[^[\]]*\]){0,500}\]\s*)+/u;

const verbs: readonly string[] = [...verbNames, ...shellWords, ...fourLetterWords, ...removed.keys()];

/** For each line of a tutorial, the command after its prompt, or null. */
export function promptedCommands(lines: readonly string[]): readonly (string | null)[] {
  const ofZkCli = lines.map((line) => afterZkCliPrompt(line.trim()));
  const hasZkCliPrompt = ofZkCli.some((command) => command !== null);
  const commands = lines.map((line, i) => ofZkCli[i] ?? afterOtherPrompt(line.trim(), hasZkCliPrompt));
  const last = commands.findLastIndex((command) => command !== null);
  // The author has started zkCli again, with a new session.
  return commands.map((command, i) => (i < last && /^quit(?!\S)/.test(command ?? '') ? 'connect' : command));
}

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
