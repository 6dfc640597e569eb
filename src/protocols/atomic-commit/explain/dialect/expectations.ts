import type { Expectation, VerbHelp } from '../../../../engine/contract/dialect';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { ownValue } from '../../../../engine/kernel/own-value';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import type { Trace } from '../../../../engine/kernel/trace';
import { processOf, type Setup } from '../../../../engine/kernel/world';
import { atEnd, fail, helpIn, meant, processCalled, readNumber, same, type Words } from '../../../shared/words';
import { decisionAt, isBlocked, isParticipant, participantOf, placeOf, stableOf } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';
import { countersOf } from '../counters';

const form = helpIn('atomic-commit');
export const expectationForms: readonly VerbHelp[] = [
  form('PROCESS STATE', 'P1 committed', 'expectState'),
  form('outcome commit | abort | both | nothing', 'outcome commit', 'expectOutcome'),
  form('PROCESS blocked | free', 'P1 free', 'expectBlocked'),
  form('PROCESS locked | unlocked', 'P1 unlocked', 'expectLocked'),
  form('PROCESS balance NUMBER', 'P1 balance 80', 'expectBalance'),
  form('PROCESS log RECORD... | empty', 'P1 log undo redo prepared commit', 'expectLog'),
  form('messages NUMBER', 'messages 12', 'expectMessages'),
  form('forced NUMBER', 'forced 7', 'expectForced'),
  form('executions NUMBER', 'executions 3', 'expectExecutions'),
  form('wasted NUMBER', 'wasted 0', 'expectWasted'),
];

type Read = ReadWords<Expectation<AtomicCommit>>;
type CommitTrace = Trace<AtomicCommit>;

const counts = ['messages', 'forced', 'executions', 'wasted'] as const;

/** Reads the words after `expect`. `states` are the states of the protocol's charts. */
export const expectationReader =
  (states: readonly string[]) =>
  (words: Words, setup: Setup<AtomicCommit>): Read => {
    const [first = '', second = '', third] = words;
    if (first.toLowerCase() === 'outcome') return atEnd(words, 2, readOutcome(second));
    const count = counts.find((name) => name === first.toLowerCase());
    if (count !== undefined)
      return atEnd(
        words,
        2,
        readNumber(second, 1, (n) => same(`${count} ${n}`, (trace) => `${count} ${countersOf(trace)[count]}`)),
      );
    const process = processCalled(setup, first);
    if (process === undefined)
      return fail(
        0,
        `scenario.oneOf ${[...counts, 'outcome', ...ownWords, ...setup.processes.map(({ name }) => name)].join(', ')}`,
      );
    const state = meant(states, second);
    if (state !== undefined)
      return atEnd(
        words,
        2,
        same(state, (trace) => stateOf(trace, process.id)),
      );
    const of = ownValue(ofProcess, second.toLowerCase());
    if (of === undefined)
      return fail(1, `scenario.oneOf ${[...states, 'up', 'down', 'paused', ...Object.keys(ofProcess)].join(', ')}`);
    return of(process.id, words.slice(2), third);
  };
const ownWords = ['invariants', 'invariant', 'request'];

const find = ({ head }: CommitTrace, id: ProcessId) => processOf(head.world, id);
const stateOf = (trace: CommitTrace, id: ProcessId): string => placeOf(find(trace, id)) ?? 'down';

const outcomes = ['commit', 'abort', 'both', 'nothing'];

function readOutcome(word: string): Read {
  const wanted = meant(outcomes, word);
  if (wanted === undefined) return fail(1, `scenario.oneOf ${outcomes.join(', ')}`);
  return same(`outcome ${wanted}`, ({ head }) => {
    const [first = 'nothing', other] = new Set(
      head.world.processes.filter(isParticipant).flatMap((each) => decisionAt(placeOf(each)) ?? []),
    );
    return `outcome ${other === undefined ? first : 'both'}`;
  });
}

type ReadOfProcess = (id: ProcessId, rest: Words, third: string | undefined) => Read;
const plain =
  (read: (id: ProcessId) => Read): ReadOfProcess =>
  (id, rest) =>
    rest.length > 0 ? fail(2, 'scenario.endOfLine') : read(id);

const blockedText = (trace: CommitTrace, id: ProcessId): string => {
  const process = find(trace, id);
  return process !== undefined && isBlocked(trace.head.world, process) ? 'blocked' : 'free';
};
const lockedText = (trace: CommitTrace, id: ProcessId): string =>
  (participantOf(find(trace, id))?.lock ?? null) === null ? 'unlocked' : 'locked';

const ofProcess: Readonly<Record<string, ReadOfProcess>> = {
  blocked: plain((id) => same('blocked', (trace) => blockedText(trace, id))),
  free: plain((id) => same('free', (trace) => blockedText(trace, id))),
  locked: plain((id) => same('locked', (trace) => lockedText(trace, id))),
  unlocked: plain((id) => same('unlocked', (trace) => lockedText(trace, id))),
  balance: (id, rest, wanted) =>
    rest.length > 1
      ? fail(3, 'scenario.endOfLine')
      : readNumber(wanted, 2, (n) => same(`balance ${n}`, (trace) => balanceText(trace, id))),
  log: (id, rest) => {
    if (rest.length === 0) return fail(2, 'atomic-commit.scenario.recordsOrEmpty');
    return same(`log ${rest.join(' ').toLowerCase()}`, (trace) => logText(trace, id));
  },
};

function balanceText(trace: CommitTrace, id: ProcessId): string {
  const process = find(trace, id);
  return process === undefined ? 'none' : `balance ${stableOf(process).balance}`;
}

function logText(trace: CommitTrace, id: ProcessId): string {
  const process = find(trace, id);
  const log = process === undefined ? [] : stableOf(process).log;
  return `log ${log.length === 0 ? 'empty' : log.map(({ type }) => type).join(' ')}`;
}
