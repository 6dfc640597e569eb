import { type Duration, duration, type ProcessId } from '../../../../engine/kernel/ids';
import { actorOf, worldAfter, worldAt } from '../../../../engine/kernel/run';
import { at, slice } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import type { Decision, MessageType } from '../../model/messages';
import type { CommitProcess } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';
import { place } from '../story/place';
import type { FaultRun } from './fault-run';
import { decisionOf, outcomeOf, sidesOf } from './outcome';

/** What a process does from an instant on, counted from the fault. */
export interface Span {
  readonly state: Decision | 'locked' | 'free' | 'down';
  readonly from: Duration;
}

export interface Lane {
  readonly name: string;
  readonly spans: readonly Span[];
  /** The last message that it got from the coordinator before the repair. */
  readonly told: MessageType | null;
  /** Whether that message replaces one that was lost. */
  readonly isLate: boolean;
}

/** One lane for each participant, from the fault to the end of the run. The coordinator has one if it disagrees with them. */
export function lanesOf(run: FaultRun): readonly Lane[] {
  const { trace, step: first } = run;
  const { coordinator, participants } = trace.setup.config;
  const isAlone = outcomeOf(run) === 'disagrees' && Object.values(sidesOf(run)).includes(nameIn(trace, coordinator));
  const ids = isAlone ? [coordinator, ...participants] : participants;
  const spans = ids.map((): Span[] => []);
  const start = at(trace.steps, first)?.at ?? 0;
  let world = worldAt(trace, first - 1);
  for (const step of slice(trace.steps, first)) {
    world = worldAfter(trace, world, step);
    for (const [i, id] of ids.entries()) {
      const process = processOf(world, id);
      const known = spans[i];
      if (process === undefined || known === undefined || (step.index > first && actorOf(step) !== id)) continue;
      const state = stateOf(process, world);
      if (known.at(-1)?.state !== state) known.push({ state, from: duration(step.at - start) });
    }
  }
  return ids.map((id, i) => ({ name: nameIn(trace, id), spans: spans[i] ?? [], ...toldTo(run, id) }));
}

function stateOf(process: CommitProcess, world: World<AtomicCommit>): Span['state'] {
  const { life, role } = place(process, world);
  return life === 'down' ? 'down' : (decisionOf(process) ?? (role === 'locked' ? 'locked' : 'free'));
}

function toldTo(run: FaultRun, process: ProcessId): Pick<Lane, 'told' | 'isLate'> {
  const { steps, setup } = run.unrepaired;
  const { coordinator } = setup.config;
  const told = [...slice(steps)].flatMap(({ occurrence, index }) => {
    if (occurrence.type !== 'event' || occurrence.process !== process) return [];
    const { event } = occurrence;
    return event.kind === 'message' && event.from === coordinator ? [{ type: event.message.type, index }] : [];
  });
  const last = told.at(-1);
  const isLate = last !== undefined && last.index > run.step && lostFor(run) === process;
  return { told: last?.type ?? null, isLate };
}

/** The process that should have got the lost message. */
function lostFor({ trace: { steps }, step }: FaultRun): ProcessId | null {
  const fault = at(steps, step)?.occurrence;
  if (fault?.type !== 'act' || fault.act.type !== 'drop') return null;
  const sent = at(steps, step - 1)?.effects.find((effect) => effect.type === 'send');
  return sent?.type === 'send' ? sent.to : null;
}
