import type { Sentence } from '../../../../engine/kernel/sentence';
import { isWord } from '../../model/server/four-letter-words';
import { clipped } from '../overview';

const longestValue = 200;

/** What the console says besides the output of zkCli. */
export const hint = (name: string, what = ''): Sentence => ({
  id: `zookeeper.service.console.${name}`,
  values: { what: clipped(what, longestValue) },
});

/** The prompts of zkCli, and of a shell: `$`, `[root@zk1 bin]#`, `ann@zk1:~$`. */
export const prompt =
  /^(?:\[zk(?:shell)?:[^\]]*\]|\[[\w.-]+@[^\]]*\][#$]|[\w.-]+@[\w.-]+:[^#$\s]*[#$]|[$%](?=\s)|-?>)\s*/;

/** What to type instead of a line that zkCli refuses too. Null for any other line. */
export function adviceFor(line: string): Sentence | null {
  const typed = line.replace(prompt, '');
  if (typed === line) return adviceWithoutPrompt(line);
  if (typed === '') return hint('onlyPrompt');
  return (typed.startsWith('echo') ? null : adviceWithoutPrompt(typed)) ?? hint('prompt', typed);
}

/** ZooKeeper 3.6 has removed these. */
export const removed = new Map([
  ['ls2', 'ls -s'],
  ['rmr', 'deleteall'],
]);
const guesses = new Map([
  ['exit', 'quit'],
  ['h', 'help'],
  ['?', 'help'],
  ['rm', 'delete'],
  ['del', 'delete'],
  ['cat', 'get'],
  ['mkdir', 'create'],
]);
const programs = /^(?:sudo|docker|kubectl|ssh|sh|bash|echo|printf|nc|ncat|netcat|telnet|curl|wget|timeout)$/;

function adviceWithoutPrompt(line: string): Sentence | null {
  const [verb = '', ...rest] = line.split(/\s+/);
  const [newer, meant] = [removed.get(verb), guesses.get(verb)];
  if (newer !== undefined) return hint('removed', [newer, ...(rest.length > 0 ? rest : ['PATH'])].join(' '));
  if (meant !== undefined) return hint('instead', [meant, ...rest].join(' '));
  const words = programs.test(verb) ? rest : [verb];
  const script = words.findIndex((word) => /(?:^|[/\\])(?:zkServer|zkCli|zookeeper-shell)(?:\.\w+)?$/i.test(word));
  if (script >= 0) return forScript(words[script] ?? '', programs.test(verb) ? rest.slice(script + 1) : rest);
  if (!programs.test(verb)) return null;
  return hint('word', rest.flatMap((word) => word.split(/\W/)).find(isWord) ?? 'srvr');
}

function forScript(script: string, words: readonly string[]): Sentence {
  if (/zkServer[^/\\]*$/i.test(script))
    return hint(words.some((word) => /^(?:start|stop|restart)/.test(word)) ? 'server' : 'status');
  // zkCli has options with a value, and Kafka's script has the address first.
  const isOwn = (word: string, i: number): boolean =>
    word.startsWith('-') || /:\d+/.test(word) || /^-(?:server|timeout|client-configuration)$/.test(words[i - 1] ?? '');
  const start = words.findIndex((word, i) => !isOwn(word, i));
  return start < 0 ? hint('running') : hint('instead', words.slice(start).join(' '));
}
