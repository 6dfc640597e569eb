import type { ProcessId, StepIndex } from '../../../../engine/kernel/ids';
import { actorOf } from '../../../../engine/kernel/run';
import type { Step, Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import type { MessageType } from '../../model/messages';
import type { RecordType } from '../../model/records';
import type { AtomicCommit } from '../../model/state';

/** A moment at which a fault can happen: just after a step of a process. */
export interface Moment {
  readonly step: StepIndex;
  /** What the process did, such as `sends.COMMIT`. */
  readonly deed: string;
  /** The same deed in the words of all protocols, such as `sends.news`. */
  readonly phase: string;
  /** How often the process has done this in a row. */
  readonly count: number;
}

const phases: Readonly<Partial<Record<MessageType, string>>> = {
  ...{ 'QUERY-TO-COMMIT': 'question', CanCommit: 'question', VOTE: 'vote' },
  ...{ PreCommit: 'news', COMMIT: 'news', doCommit: 'news', ACK: 'done', ACKNOWLEDGMENT: 'done' },
};

/** The steps of a process in a run without faults. */
export function momentsOf(trace: Trace<AtomicCommit>, process: ProcessId, from: StepIndex): readonly Moment[] {
  const groups: Omit<Moment, 'count'>[][] = [];
  let writing: RecordType | null = null;
  for (const step of slice(trace.steps, from)) {
    if (actorOf(step) !== process) continue;
    for (const effect of step.effects) if (effect.type === 'persist') writing = effect.stable.log.at(-1)?.type ?? null;
    const moment = { step: step.index, ...deedOf(step, writing) };
    const group = groups.at(-1);
    if (group?.[0]?.deed === moment.deed) group.push(moment);
    else groups.push([moment]);
  }
  return groups.flatMap((group) => group.map((moment, i) => ({ ...moment, count: i + 1 })));
}

function deedOf(
  { occurrence, effects }: Step<AtomicCommit>,
  writing: RecordType | null,
): Pick<Moment, 'deed' | 'phase'> {
  const sent = effects.find((effect) => effect.type === 'send');
  if (sent?.type === 'send') return withMessage('sends', sent.message.type);
  const event = occurrence.type === 'event' ? occurrence.event : null;
  if (event?.kind === 'message') return withMessage('hears', event.message.type);
  const deed = event?.kind === 'synced' ? `writes.${writing}` : 'starts';
  return { deed, phase: deed };
}

const withMessage = (verb: 'sends' | 'hears', type: MessageType): Pick<Moment, 'deed' | 'phase'> => ({
  deed: `${verb}.${type}`,
  phase: `${verb}.${phases[type] ?? type}`,
});

/** The same moment in another protocol. If it has no such moment, this returns the last one before it. */
export function sameMoment(moments: readonly Moment[], chosen: number, others: readonly Moment[]): number {
  for (const { deed, phase, count } of moments.slice(0, chosen + 1).toReversed()) {
    const same = (key: 'deed' | 'phase', wanted: string): number =>
      others.findIndex((other) => other[key] === wanted && other.count === count);
    const found = same('deed', deed);
    const similar = found < 0 ? same('phase', phase) : found;
    if (similar >= 0) return similar;
  }
  return 0;
}
