import type { ProcessId } from '../../../../engine/kernel/ids';
import { mapEntries, mapGet, mapSet, type PersistentMap } from '../../../../engine/kernel/persistent-map';
import { actorOf } from '../../../../engine/kernel/run';
import type { Step, Trace } from '../../../../engine/kernel/trace';
import { at, emptyVector, last, push, set, slice, type Vector } from '../../../../engine/kernel/vector';
import type { Service } from '../../model/state';

/** From one instant to another, a server meant to end a session at `end`. */
export interface Countdown {
  readonly from: number;
  readonly to: number;
  readonly end: number;
}

/** A timer starts before the client has its session. `epoch` is that of the newest leader that has counted for it. */
interface Session {
  readonly client: ProcessId | null;
  readonly epoch: number;
  readonly countdowns: Vector<Countdown>;
}

/** The sessions up to a step by the name of their timer, and the last epoch that each server has led. */
interface Timers {
  readonly sessions: PersistentMap<Session>;
  readonly epochs: Readonly<Record<ProcessId, number>>;
}

const noTimers: Timers = { sessions: null, epochs: {} };
const newSession: Session = { client: null, epoch: 0, countdowns: emptyVector() };

/** A run that has grown, or that branches off, continues from the newest stored step. */
const stored = new WeakMap<Step<Service>, Timers>();
const storedEvery = 128;

/** The timeouts of each client's sessions, read from the timers of the servers. */
export function countdownsIn({ steps }: Trace<Service>): ReadonlyMap<ProcessId, readonly Countdown[]> {
  let from = steps.length;
  while (from > 0 && !stored.has(at(steps, from - 1) as Step<Service>)) from--;
  let timers = from === 0 ? noTimers : (stored.get(at(steps, from - 1) as Step<Service>) ?? noTimers);
  for (const step of slice(steps, from)) {
    timers = after(timers, step);
    if (step.index === steps.length - 1 || step.index % storedEvery === 0) stored.set(step, timers);
  }
  const found = new Map<ProcessId, readonly Countdown[]>();
  for (const [, { client, countdowns }] of mapEntries(timers.sessions))
    if (client !== null) found.set(client, [...(found.get(client) ?? []), ...slice(countdowns)]);
  return found;
}

function after(before: Timers, step: Step<Service>): Timers {
  const actor = actorOf(step);
  if (actor === null) return before;
  let { sessions, epochs } = before;
  for (const effect of step.effects)
    if (effect.type === 'reach' && effect.milestone === 'serving')
      epochs = { ...epochs, [actor]: Number(effect.facts.epoch) };
  const epoch = epochs[actor] ?? 0;
  const known = (timer: string): Session => mapGet(sessions, timer) ?? newSession;
  for (const effect of step.effects) {
    if (effect.type === 'reach' && effect.milestone === 'connected') {
      const timer = `session.${effect.facts.session}`;
      sessions = mapSet(sessions, timer, { ...known(timer), client: actor });
    }
    if (!('timer' in effect) || !effect.timer.startsWith('session.')) continue;
    // A deposed leader still starts and stops its timers, but it can end no session.
    if (epoch < known(effect.timer).epoch) continue;
    let { client, countdowns } = known(effect.timer);
    const open = last(countdowns);
    if (open !== undefined && open.to > step.at)
      countdowns = set(countdowns, countdowns.length - 1, { ...open, to: step.at });
    if (effect.type === 'startTimer') {
      const end = step.at + effect.between[0];
      countdowns = push(countdowns, { from: step.at, to: end, end });
    }
    sessions = mapSet(sessions, effect.timer, { client, epoch, countdowns });
  }
  return { sessions, epochs };
}
