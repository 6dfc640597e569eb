import type { Translate } from '../../../../engine/i18n/translator';
import { assert } from '../../../../engine/kernel/assert';
import { last } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import type { AnyTrace } from '../../../../engine/runs/any-trace';
import { lastNews } from '../../../../engine/runs/last-news';
import { currentTrace } from '../../../../engine/runs/selectors';
import { noMemory, readPaste, readShellLine, type Seat, type ShellLine } from '../../../../engine/runs/shell-line';
import { instantOf } from '../../../../engine/runs/timeline';
import type { PlayerStore } from '../../../../state/player/contract';
import { atViewPosition } from '../../../../state/player/position';
import type { Entered, Line, TerminalState, TypedLine } from '../../../../ui/panels/terminal';
import { withoutZeros } from '../../explain/overview';
import { fourLetterWords } from '../../model/server/four-letter-words';
import { serviceTrace } from '../service-run';
import { type Outcome, presentTrace, runCommand, skipAnimation } from './run-command';
import { screenOf, shell } from './screen';

export function enterLine(
  { text: typed, isPasted, note: ofPaste }: TypedLine,
  player: PlayerStore,
  state: TerminalState,
  t: Translate,
): Entered {
  skipAnimation(player, state);
  const { entry } = player.getState();
  const screen = screenOf(presentTrace(player), entry, state);
  assert(screen !== null, 'the run has a client');
  const { user, prompt, history } = screen;
  const seat: Seat = {
    shell,
    entry,
    trace: presentTrace(player),
    user,
    memory: state.memory ?? { ...noMemory, history },
  };
  const paste = readPaste([typed], shell);
  const [text = typed] = paste.commands;
  const read = readShellLine(text, seat);
  const { isDone, aside, calledAt = null } = carryOut(read, text, seat, player, t);
  const said = read.type === 'help' ? helpFor(seat, t) : read.type === 'says' ? read.lines.join('\n') : '';
  const answer = said === '' ? (isPasted ? aside : null) : { text: said, isError: false };
  const echo = said !== '' || !isDone ? [{ prompt, text }] : [];
  const lines = answer === null ? [] : [...echo, { prompt: null, ...answer }];
  const note = ofPaste ?? (aside === null ? paste.note : null);
  return {
    isWrong: !isDone || (calledAt !== null && isRefusedByClient(presentTrace(player))),
    state: {
      user: read.type === 'user' ? read.user : user,
      memory: isDone ? read.memory : state.memory,
      own: [...state.own, ...lines.map((line) => placed(player, { ...line, process: user }))],
      aside: note ? { text: t(note), isError: false } : isPasted ? null : aside,
      calledAt,
    },
  };
}

/** The client checks a path itself, so that error comes in the step of the call. */
function isRefusedByClient(trace: AnyTrace): boolean {
  const requests = serviceTrace(trace)?.head.world.requests;
  const { outcome, step } = (requests && last(requests)) ?? {};
  return outcome?.type === 'answered' && outcome.step === step && outcome.result.error === 'BADARGUMENTS';
}

/** Puts a line below all that the console shows now. */
function placed(player: PlayerStore, line: Omit<Line, 'step'>): TerminalState['own'][number] {
  const shown = atViewPosition(player.getState());
  const trace = currentTrace(shown);
  const step = lastNews(trace, shown.step);
  return { ...line, step, at: instantOf(trace, step) };
}

function carryOut(read: ShellLine, line: string, seat: Seat, player: PlayerStore, t: Translate): Outcome {
  if (read.type === 'advice') return { isDone: false, aside: { text: t(read.advice), isError: true } };
  // zkCli closes its session before it exits (ZooKeeperMain.processZKCmd).
  if (read.type === 'quit') return runCommand(player, `${nameIn(seat.trace, seat.user)} close`, t);
  if (read.type !== 'command') return { isDone: true, aside: null };
  const path = meantIn(line, seat);
  const remark = path === undefined ? read.remark : { id: 'zookeeper.service.panel.console.zeros', values: { path } };
  const outcome = runCommand(player, read.command, t);
  return { ...outcome, aside: outcome.aside ?? (remark === undefined ? null : { text: t(remark), isError: false }) };
}

function helpFor({ entry, trace, user }: Seat, t: Translate): string {
  const words = fourLetterWords.join(' ');
  const recipes = shell.completions('recipe ', trace.head.world, user).join(' ');
  return [
    ...entry.dialect.requests.map(({ form }) => form),
    '',
    t('zookeeper.service.panel.console.names', { words, recipes }),
    t('zookeeper.service.panel.console.help', { name: nameIn(trace, user) }),
  ].join('\n');
}

/** The stage leaves out the zeros of a name, but zkCli needs them. */
function meantIn(line: string, { trace, user }: Seat): string | undefined {
  const [typed] = /\/\S+/.exec(line) ?? [];
  const parent = typed?.slice(0, typed.lastIndexOf('/') + 1);
  const paths = typed === undefined ? [] : shell.completions(`get ${parent}`, trace.head.world, user);
  return paths.some((path) => path === typed) ? undefined : paths.find((path) => withoutZeros(path) === typed);
}
