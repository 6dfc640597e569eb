import type { Annotator, StepContext } from '../contract/annotator';
import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { actorOf, isSave } from '../kernel/run';
import type { Step } from '../kernel/trace';
import { messageLabel } from '../story/message-label';
import { type Ending, endingsIn } from './endings';
import type { Arrival, ExchangeStep, FoldReason, Mark, Send, SentMessage } from './exchange-types';
import { isHandling, markOf, marksOfAct, marksOfEffects, type Source } from './general-marks';

/** What the steps so far have left behind. `readStep` changes it in place. */
export interface Reading {
  readonly annotator: Annotator<ProtocolTypes> | undefined;
  readonly steps: ExchangeStep[];
  readonly ended: Set<SentMessage>;
  /** What each process has said to whom since its situation last changed. To say it again is a retry. */
  readonly said: Map<ProcessId, Set<string>>;
}

type Context = StepContext<ProtocolTypes>;
type Draft<T> = { -readonly [Key in keyof T]: T[Key] };

/** Decides what a step shows, and what of it is folded. */
export function readStep(
  reading: Reading,
  source: Source,
  step: Step<ProtocolTypes>,
  context: Context | null,
): ExchangeStep {
  const { index, at, occurrence, effects } = step;
  const arrivals = endingsIn(step, source.worlds).flatMap(
    (ending) => arrivalOf(reading, source, ending, context) ?? [],
  );
  const marks: Draft<Mark>[] = marksOfAct(source, step);
  if (context !== null) {
    const { process } = context;
    if (arrivals[0]?.isCopy) marks.push(markOf(process, 'note', 'exchange.copy'));
    for (const says of reading.annotator?.marks(context) ?? []) marks.push({ process, kind: says.kind, says });
    marks.push(...marksOfEffects(source, step, process));
  }
  for (const mark of marks) {
    // After a fault or a repair, the same message can have another fate.
    if (mark.kind === 'fault' || mark.kind === 'repair') reading.said.clear();
    else if (!isWait(mark)) reading.said.delete(mark.process);
  }
  const sends = context === null ? [] : sendsOf(reading, source, context, { arrivals, marks });
  const sendsNews = sends.some(({ folded }) => folded === null);
  for (const mark of marks)
    if (
      isWait(mark) &&
      !remember(reading, mark.process, JSON.stringify(mark.says)) &&
      !sendsNews &&
      marks.every(isWait)
    )
      mark.isRepeated = true;
  const hasNews = sendsNews || marks.some(({ isRepeated }) => !isRepeated);
  const matters =
    occurrence.type === 'act'
      ? occurrence.act.type === 'drop'
      : hasNews || effects.some(({ type }) => type === 'persist');
  for (const arrival of arrivals) arrival.isKept ||= matters && arrival.fate !== 'needless';
  const isKept = hasNews || arrivals.some((arrival) => arrival.isKept);
  const folded = isKept ? null : foldReason(step, { arrivals, marks, sends });
  return {
    index,
    at,
    process: actorOf(step),
    arrivals: compact(arrivals),
    marks: compact(marks),
    sends: compact(sends),
    folded,
  };
}

const none: readonly never[] = [];
/** An array that has grown has room for 17 elements, and a run has up to 100,000 steps. */
const compact = <T>(list: readonly T[]): readonly T[] => (list.length === 0 ? none : list.slice());

const isWait = ({ kind }: Mark): boolean => kind === 'timeout' || kind === 'waiting';

/** Notes what a process says, and returns whether that is new. */
function remember({ said }: Reading, process: ProcessId, key: string): boolean {
  const known = said.get(process) ?? new Set();
  if (known.has(key)) return false;
  said.set(process, known.add(key));
  return true;
}

function arrivalOf(reading: Reading, source: Source, ending: Ending, context: Context | null): Draft<Arrival> | null {
  const found = findSent(reading, source, ending);
  if (found === undefined) return null;
  const { send, message } = found;
  const isCopy = reading.ended.has(message);
  reading.ended.add(message);
  const usual = context?.step.verdict === 'ignored' ? 'ignored' : 'used';
  const declared = ending.isLost ? 'lost' : ((context && reading.annotator?.reception?.(context)) ?? usual);
  const fate = declared === 'needless' && send.label.isRefusal ? 'ignored' : declared;
  // A retry counts as the original if the receiver has not used an earlier one.
  const isFirstUse =
    fate === 'used' &&
    send.folded !== 'heartbeat' &&
    remember(reading, send.from, `used ${message.to} ${send.wording}`);
  return { send, message, fate, isCopy, isKept: isFirstUse || (send.folded === null && fate !== 'needless') };
}

function findSent(
  { steps, ended }: Reading,
  { portrait, trace }: Source,
  { sent, to, content }: Ending,
): Pick<Arrival, 'send' | 'message'> | undefined {
  const candidates: Pick<Arrival, 'send' | 'message'>[] = [];
  for (const send of steps[sent ?? -1]?.sends ?? [])
    for (const message of send.messages) if (message.to === to) candidates.push({ send, message });
  if (candidates.length < 2) return candidates[0];
  // A replay makes new objects, so identity cannot tell which one it is.
  const wording = JSON.stringify(messageLabel(portrait, content, trace.setup));
  const alike = candidates.filter(({ send }) => send.wording === wording);
  return alike.find(({ message }) => !ended.has(message)) ?? alike[0];
}

function sendsOf(
  reading: Reading,
  { portrait, trace: { setup } }: Source,
  context: Context,
  { arrivals: [arrival], marks }: Pick<ExchangeStep, 'arrivals' | 'marks'>,
): readonly Send[] {
  const { step, process: from } = context;
  const answersNews = isSave(step) || (arrival?.send.folded === null && arrival.fate !== 'needless');
  const hasNewRole = marks.some(({ kind }) => kind === 'role');
  const sends: (Draft<Send> & { readonly messages: SentMessage[] })[] = [];
  for (const effect of step.effects) {
    if (effect.type !== 'send') continue;
    const { to, message: content } = effect;
    const label = messageLabel(portrait, content, setup);
    const wording = JSON.stringify(label);
    // Each receiver must find its messages in the order of their labels.
    const previous = sends.findLastIndex(({ messages }) => messages.some((other) => other.to === to));
    let send = sends.find((other, i) => i > previous && other.wording === wording);
    if (send === undefined) {
      send = {
        step: step.index,
        from,
        label,
        wording,
        messages: [],
        folded: label.isHeartbeat ? 'heartbeat' : 'retry',
      };
      sends.push(send);
    }
    send.messages.push({ to, content });
    const isNews = label.isHeartbeat
      ? hasNewRole || reading.annotator?.isNews?.(context, content, to)
      : remember(reading, from, `${to} ${wording}`) || answersNews;
    if (isNews || label.isRefusal) send.folded = null;
  }
  return sends;
}

function foldReason(
  { occurrence }: Step<ProtocolTypes>,
  { arrivals: [arrival], marks, sends }: Pick<ExchangeStep, 'arrivals' | 'marks' | 'sends'>,
): FoldReason | null {
  if (occurrence.type === 'act') return isHandling(occurrence.act) ? 'handling' : null;
  if (arrival) return arrival.send.folded ?? 'needless';
  if (occurrence.type === 'event' && occurrence.event.kind === 'connection') return 'connection';
  return sends[0]?.folded ?? (marks.length > 0 ? 'retry' : 'idle');
}
