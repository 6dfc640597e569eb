import { useMemo, useState } from 'react';
import type { Translate } from '../../../../engine/i18n/translator';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { rewind } from '../../../../engine/kernel/run';
import type { Printed, Screen, Shell } from '../../../../engine/kernel/shell';
import { last } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import type { AnyTrace } from '../../../../engine/runs/any-trace';
import { currentTrace, runUpTo } from '../../../../engine/runs/selectors';
import { withFaults } from '../../../../engine/runs/shell-faults';
import {
  completedLine,
  type Memory,
  noMemory,
  readShellLine,
  type ShellLine,
  shownOf,
  untilAnswered,
} from '../../../../engine/runs/shell-line';
import { useOpenDialog } from '../../../../state/page/use-page';
import type { PlayerState } from '../../../../state/player/contract';
import { useCalmPlayer, usePlayerStore } from '../../../../state/player/use-player';
import { withoutZeros } from '../../explain/overview';
import { shell as zkCli } from '../../explain/shell';
import { isConnected } from '../../model/client/state';
import { fourLetterWords } from '../../model/server/four-letter-words';
import { clientOf } from '../../model/servers-only';
import { serviceTrace } from '../service-run';

/** The player does not know the types of the protocol. The console opens only for its runs. */
const shell = zkCli as unknown as Shell<ProtocolTypes>;

/** A complaint, or a help with typing. The next line replaces it. */
export interface Aside {
  readonly text: string;
  readonly isError: boolean;
}

/** A line of the console. An error is no part of the run. */
export type Line = Printed & { readonly isError?: boolean };

export interface Console extends Screen {
  readonly printed: readonly Line[];
  readonly trace: AnyTrace;
  readonly users: readonly ProcessId[];
  readonly user: ProcessId;
  readonly history: readonly string[];
  readonly aside: Aside | null;
  choose(user: ProcessId): void;
  /** Returns whether the line was possible. Unless `isSlow`, the run jumps to the answer. */
  enter(line: string, isSlow: boolean): boolean;
  /** The same for a line of a paste. A complaint stays in the output, because the next line follows at once. */
  enterPasted(line: string): void;
  refuse(text: string): void;
  complete(line: string): string;
}

/** More would push the output out of sight. */
const mostChoices = 60;

/** zkCli at the playhead. */
export function useConsole(): Console {
  const t = useWords();
  const player = usePlayerStore();
  const openDialog = useOpenDialog();
  const whole = useCalmPlayer(currentTrace);
  const step = useCalmPlayer((state) => state.step);
  const trace = useMemo(() => runUpTo(whole, step), [whole, step]);
  const users = shell.users(trace.setup);
  const [wanted, choose] = useState(() => firstUser(player.getState(), trace));
  const user = users.find((id) => id === wanted) ?? (users[0] as ProcessId);
  const screen = useMemo(() => shell.screen(trace, user), [trace, user]);
  const [memory, setMemory] = useState<Memory>(() => ({
    ...noMemory,
    history: screen.printed.flatMap(({ process, prompt, text }) => (process === user && prompt !== null ? text : [])),
  }));
  /** What the console has answered by itself, which is no part of the run. */
  const [own, setOwn] = useState<readonly Line[]>([]);
  const printed = useMemo(() => {
    const ofRun = withFaults(shownOf(screen.printed, memory), trace, player.getState().entry, user);
    return [...ofRun, ...own.filter((each) => each.step <= step)].toSorted((a, b) => a.step - b.step);
  }, [screen, memory, trace, player, user, own, step]);
  const [aside, setAside] = useState<Aside | null>(null);
  const say = (lines: readonly string[]): void => setAside({ text: lines.join('\n'), isError: false });

  const enter = (line: string, isSlow: boolean, isPasted = false): boolean => {
    const state = player.getState();
    // While the run plays, this console is a little behind the playhead.
    const now = runUpTo(currentTrace(state), state.step);
    const read = readShellLine(line, { shell, entry: state.entry, trace: now, user, memory });
    const print = (text: string, { isError = false, isEchoed = true } = {}): void => {
      const place = { step: isEchoed ? state.step : player.getState().step, process: user };
      const echo = isEchoed ? [{ ...place, prompt: screen.prompt, text: line }] : [];
      setOwn((before) => [...before, ...echo, { ...place, prompt: null, text, isError }]);
    };
    const { isDone, aside } = answerTo(read, line, now, isSlow);
    if (aside !== null && isPasted) print(aside.text, { isError: aside.isError, isEchoed: !isDone });
    setAside(isPasted ? null : aside);
    if (read.type === 'says' && read.lines.length > 0) print(read.lines.join('\n'));
    if (read.type === 'help') print(helpFor(state.entry, now, user, t));
    if (isDone) setMemory(read.memory);
    return isDone;
  };
  const answerTo = (read: ShellLine, line: string, now: AnyTrace, isSlow: boolean): Outcome => {
    if (read.type === 'advice') return { isDone: false, aside: { text: t(read.advice), isError: true } };
    if (read.type === 'user') choose(read.user);
    if (read.type === 'quit') {
      // zkCli closes its session before it exits (ZooKeeperMain.processZKCmd).
      const close = shell.read('close', now.head.world, user);
      if (close.type === 'command') run(player, close.command, isSlow, t);
      openDialog(null);
    }
    if (read.type !== 'command') return { isDone: true, aside: null };
    const path = meantIn(line, now, user);
    const remark = path === undefined ? read.remark : { id: 'zookeeper.service.panel.console.zeros', values: { path } };
    const { isDone, aside } = run(player, read.command, isSlow, t);
    return { isDone, aside: aside ?? (remark === undefined ? null : { text: t(remark), isError: false }) };
  };
  const complete = (line: string): string => {
    const choices = shell.completions(line, trace.head.world, user);
    const more = choices.length > mostChoices ? ['…'] : [];
    if (choices.length > 1) say([[...choices.slice(0, mostChoices), ...more].join('  ')]);
    else setAside(null);
    return completedLine(line, choices);
  };
  const enterPasted = (line: string): void => void enter(line, false, true);
  const refuse = (text: string): void => setAside({ text, isError: true });
  const { history } = memory;
  return { ...screen, printed, trace, users, user, history, aside, choose, enter, enterPasted, refuse, complete };
}

interface Outcome {
  readonly isDone: boolean;
  readonly aside: Aside | null;
}

function run(player: ReturnType<typeof usePlayerStore>, command: string, isSlow: boolean, t: Translate): Outcome {
  const before = player.getState();
  const isDone = before.command(command);
  const after = player.getState();
  const complaint = complaintIn(after, t);
  const isRequest = isDone && hasAsked(before, after);
  if (!isDone || isRequest) after.dismissNotice();
  if (isRequest && isSlow) after.play();
  else if (isRequest) after.stopAt(untilAnswered(rewind(currentTrace(after), after.step), after.entry).head.world.now);
  if (complaint !== null) return { isDone, aside: { text: complaint, isError: true } };
  if (!isDone || !/^run\b/.test(command)) return { isDone, aside: null };
  const seconds = Math.round(((after.running?.until ?? after.playhead) - before.playhead) / 1000) / 1000;
  return { isDone, aside: { text: t('zookeeper.service.panel.console.waited', { seconds }), isError: false } };
}

function helpFor({ dialect }: PlayerState['entry'], trace: AnyTrace, user: ProcessId, t: Translate): string {
  const words = fourLetterWords.join(' ');
  const recipes = shell.completions('recipe ', trace.head.world, user).join(' ');
  return [
    ...dialect.requests.map(({ form }) => form),
    '',
    t('zookeeper.service.panel.console.names', { words, recipes }),
    t('zookeeper.service.panel.console.help', { name: nameIn(trace, user) }),
  ].join('\n');
}

/** The stage leaves out the zeros of a name, but zkCli needs them. */
function meantIn(line: string, { head }: AnyTrace, user: ProcessId): string | undefined {
  const [typed] = /\/\S+/.exec(line) ?? [];
  const parent = typed?.slice(0, typed.lastIndexOf('/') + 1);
  const paths = typed === undefined ? [] : shell.completions(`get ${parent}`, head.world, user);
  return paths.some((path) => path === typed) ? undefined : paths.find((path) => withoutZeros(path) === typed);
}

/** The selected client, or else one that can answer. */
function firstUser({ selection }: PlayerState, trace: AnyTrace): ProcessId | undefined {
  const selected = shell.users(trace.setup).find((id) => selection?.type === 'process' && selection.id === id);
  const ready = serviceTrace(trace)?.head.world.processes.find((process) => {
    const client = clientOf(process);
    return process.status === 'up' && client !== null && isConnected(client);
  });
  return selected ?? ready?.id;
}

/** Whether a command has sent a request. One that only lets time pass can cross a request of the scenario. */
function hasAsked(before: PlayerState, after: PlayerState): boolean {
  const act = last(runUpTo(currentTrace(after), after.step).interventions);
  return act?.act.type === 'request' && act.step > before.step && act.step === after.step;
}

function complaintIn({ problem, notice }: PlayerState, t: Translate): string | null {
  if (problem === null) return notice?.kind === 'error' ? t(notice) : null;
  const { found, expected } = problem;
  return t(`zookeeper.service.panel.${found === '' ? 'missing' : 'wrong'}`, { found, expected: t(expected) });
}
