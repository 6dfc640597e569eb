import { ownValue } from '../../../../engine/kernel/own-value';
import { know, reach, startTimer, stopTimer } from '../../../shared/turn';
import type { Words } from '../../../shared/words';
import type { ErrorCode } from '../../../zookeeper/model/data/errors';
import { startJob } from '../client/jobs';
import { type ClientTurn, hasEnded, isConnected } from '../client/state';
import { type Command, readCommand } from '../shell/commands';
import { refused } from '../shell/output';
import type { ServiceConfig, ServiceResult } from '../state';
import { builtIn } from './built-in';
import { recipeLimits } from './limits';
import { holdKinds, type Line, linesOf, parametersOf, type Running, readWait, variablePattern } from './program';
import { computed, inSequence, isTrue, lengthOf, textOf, type Value } from './values';

/** A recipe of the scenario hides a built-in one with the same name. */
export const recipesIn = ({ programs }: ServiceConfig): ServiceConfig['programs'] => ({ ...builtIn, ...programs });

/** Starts a recipe instead of the current one. */
export function startProgram(
  turn: ClientTurn,
  { name, values }: Extract<Command, { readonly type: 'recipe' }>,
): ServiceResult {
  const { config, options, jobs, program } = turn.context;
  const text = ownValue(recipesIn(config), name);
  if (text === undefined) return refused('BADARGUMENTS', `Recipe not found: ${name}`);
  if (hasEnded(turn.context)) return refused('SESSIONEXPIRED', 'Not connected');
  const given = parametersOf(text).map(([parameter, otherwise], i) => [parameter, values[i] ?? otherwise]);
  const variables = { ...Object.fromEntries(given), self: options.name };
  stopTimer(turn, 'sleep');
  const used = program?.used ?? { lines: 0, characters: 0 };
  know(turn, {
    jobs: jobs.filter(({ by }) => by !== 'recipe'),
    program: { name, text, variables, ...fresh, at: 0, used },
  });
  return refused(null, '');
}

const fresh = { waitsFor: 'nothing', result: null, isRetry: false, events: [], holds: null, shows: null } as const;

function change(turn: ClientTurn, part: Partial<Running>): void {
  const { program } = turn.context;
  know(turn, { program: program && { ...program, ...part } });
}

const advance = (turn: ClientTurn, { at, variables }: Running, set: Readonly<Record<string, Value>> = {}): void =>
  change(turn, { at: at + 1, waitsFor: 'nothing', result: null, isRetry: false, variables: { ...variables, ...set } });

/** Ends a `hold`. */
export function release(turn: ClientTurn): ServiceResult {
  const { program } = turn.context;
  if (program?.holds == null) return refused('BADARGUMENTS', 'Nothing to release');
  stopTimer(turn, 'sleep');
  letGo(turn, program, 'released');
  advance(turn, program);
  return refused(null, '');
}

function letGo(turn: ClientTurn, { holds }: Running, how: 'released' | 'lost'): void {
  if (holds !== null) reach(turn, 'released', { kind: holds.kind, lock: holds.name, how });
  change(turn, { holds: null, shows: null });
}

/** The time of a `sleep`, a `wait` or a `hold` is over. */
export function wake(turn: ClientTurn): void {
  const { program } = turn.context;
  if (program?.waitsFor === 'release') release(turn);
  else if (program?.waitsFor === 'time') advance(turn, program);
  else if (program?.waitsFor === 'event') advance(turn, program, { event: '', where: '' });
}

/** A recipe that runs this many lines without waiting is in an endless loop. */
const mostLines = 1000;

/** Runs the recipe of a client until it has to wait. */
export function runProgram(turn: ClientTurn): void {
  for (let count = 0; turn.context.program !== null && stepOnce(turn, turn.context.program); count++)
    if (count === mostLines) return end(turn, 'loop');
}

function end(turn: ClientTurn, reason: string): void {
  const { program } = turn.context;
  stopTimer(turn, 'sleep');
  change(turn, { waitsFor: 'end' });
  reach(turn, 'ended', { recipe: program?.name ?? '', reason });
}

/** Returns whether the recipe has moved. */
function stepOnce(turn: ClientTurn, program: Running): boolean {
  const { waitsFor, result, events } = program;
  const line = linesOf(program.text)[program.at] ?? { type: 'end' };
  const [event] = events;
  if (waitsFor === 'end' || turn.context.wish !== null) return false;
  if (hasEnded(turn.context)) loseSession(turn, program);
  else if (waitsFor === 'nothing' || (waitsFor === 'connection' && isConnected(turn.context)))
    perform(turn, program, line);
  else if (waitsFor === 'answer' && result !== null) takeResult(turn, program, line, result);
  else if (waitsFor === 'event' && event !== undefined) {
    stopTimer(turn, 'sleep');
    change(turn, { events: events.slice(1) });
    advance(turn, program, { event: event.type, where: event.path ?? '' });
  } else return false;
  return true;
}

const positionOf = ({ text }: Running, label: string): number =>
  linesOf(text).findIndex((line) => line.type === 'label' && line.name === label);

/** Its ephemeral znodes are gone, so it holds nothing any more. Some recipes begin again with a new session. */
function loseSession(turn: ClientTurn, program: Running): void {
  const handler = linesOf(program.text).find((line) => line.type === 'onExpired');
  letGo(turn, program, 'lost');
  if (handler === undefined || turn.context.state !== 'Expired') return end(turn, 'session');
  stopTimer(turn, 'sleep');
  change(turn, { ...fresh, at: positionOf(program, handler.label) });
  know(turn, { wish: { type: 'connect', servers: null, session: null } });
}

/** A word that is only a variable keeps its list. */
function valuesOf({ variables }: Running, words: Words): readonly Value[] {
  const variable = (name: string): Value => ownValue(variables, name) ?? '';
  return words.map((word) =>
    /^\$\w+$/.test(word)
      ? variable(word.slice(1))
      : word.replace(variablePattern, (_, braced, plain) => textOf(variable(braced ?? plain))),
  );
}

/** The length of the new texts that a line needs. A word that is only a variable shares its text, unless the line joins its words. */
function charactersOf({ variables }: Running, line: Line, words: Words): number {
  const joins = line.type === 'show' || (line.type === 'function' && words[0] === 'text');
  const copied = words.filter((word) => word.includes('$') && (joins || !/^\$\w+$/.test(word)));
  const names = copied.flatMap((word) =>
    [...word.matchAll(variablePattern)].map(([, braced, plain]) => braced ?? plain ?? ''),
  );
  const own = (joins ? words : copied).reduce((sum, word) => sum + word.length, 0);
  return names.reduce((sum, name) => sum + lengthOf(ownValue(variables, name)), own);
}

function perform(turn: ClientTurn, program: Running, line: Line): void {
  const words = 'words' in line ? line.words : 'test' in line ? line.test : [];
  const used = {
    lines: program.used.lines + 1,
    characters: program.used.characters + charactersOf(program, line, words),
  };
  if (used.lines > recipeLimits.lines) return end(turn, 'lines');
  if (used.characters > recipeLimits.characters) return end(turn, 'characters');
  change(turn, { used });
  const values = valuesOf(program, words);
  const [first = '', ...rest] = values.map(textOf);
  const waitFor = (waitsFor: Running['waitsFor'], text = ''): void => {
    const span = readWait(text);
    if (span !== null || waitsFor === 'time') startTimer(turn, 'sleep', (span ?? 0) / 1000);
    change(turn, { waitsFor });
  };
  switch (line.type) {
    case 'command':
      return command(turn, program, [first, ...rest]);
    case 'function':
      return advance(turn, program, { [line.into ?? '']: computed(first, values.slice(1)) });
    case 'goto':
      if (values.length > 0 && isTrue(values) !== line.when) return advance(turn, program);
      return change(turn, { at: positionOf(program, line.label) });
    case 'wait':
    case 'sleep':
      return waitFor(line.type === 'wait' ? 'event' : 'time', first);
    case 'hold': {
      const holds = { kind: holdKinds.find((kind) => kind === first) ?? 'lock', name: rest[0] ?? '' };
      change(turn, { holds, shows: null });
      reach(turn, 'holds', { kind: holds.kind, lock: holds.name, recipe: program.name });
      return waitFor('release', rest[1]);
    }
    case 'show': {
      const shows = { key: first, value: rest.join(' ') };
      if (shows.key !== program.shows?.key || shows.value !== program.shows.value)
        reach(turn, 'shows', { ...shows, recipe: program.name });
      change(turn, { shows });
      return advance(turn, program);
    }
    case 'end':
      return end(turn, 'done');
    default:
      return advance(turn, program);
  }
}

function command(turn: ClientTurn, { isRetry }: Running, words: Words): void {
  if (!isConnected(turn.context)) return change(turn, { waitsFor: 'connection' });
  const read = readCommand(words);
  const wanted = read.ok ? read.value : null;
  if (wanted === null || !('call' in wanted || 'path' in wanted)) return end(turn, 'BADARGUMENTS');
  const call = 'call' in wanted ? wanted.call : null;
  change(turn, { waitsFor: 'answer', result: null });
  if (isRetry && call?.type === 'create' && call.life === 'ephemeral')
    startJob(turn, { type: 'createAgain', call }, 'recipe');
  else startJob(turn, isRetry && call?.type === 'delete' ? { type: 'deleteAgain', call } : wanted, 'recipe');
}

/** A recipe asks for these errors with `$error`. Any other one ends it. */
const usual: readonly (ErrorCode | null)[] = [null, 'NONODE', 'NODEEXISTS', 'BADVERSION', 'NOTEMPTY'];

function takeResult(turn: ClientTurn, program: Running, line: Line, { error, answer, value }: ServiceResult): void {
  if (error === 'CONNECTIONLOSS') return change(turn, { waitsFor: 'connection', isRetry: true });
  // The session is being closed. The connection closes next, and then the client learns the rest.
  if (error === 'SESSIONEXPIRED') return change(turn, { result: null });
  if (!usual.includes(error)) return end(turn, error ?? '');
  const found = answer?.names
    ? inSequence(answer.names)
    : answer?.data === undefined
      ? (value ?? String(answer?.stat?.version ?? ''))
      : (value ?? '');
  advance(turn, program, { error: error ?? '', ...('into' in line && line.into !== null && { [line.into]: found }) });
}
