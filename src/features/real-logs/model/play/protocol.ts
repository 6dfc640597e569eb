import type { Token } from '../../../../engine/contract/story';
import { duration, type ProcessId } from '../../../../engine/kernel/ids';
import type { Effect, Protocol, Reaction } from '../../../../engine/kernel/protocol';
import type { PlainProtocol } from '../../../../protocols/shared/plain';
import { type Said, type State, unknownState } from '../account';
import type { Chapter } from '../history';

/** An observed run has no acts and decides nothing. Each process waits for its next observation, and takes that state. */
export interface Observed extends PlainProtocol {
  state: { readonly value: 'replays'; readonly context: Replay };
  stable: State;
  message: { readonly type: 'seen'; readonly token: Token };
  timer: 'next';
  milestone: 'observed';
  config: Observations;
  kind: 'voter' | 'observer';
}

/** Only ids, numbers and times. */
export interface Observations {
  /** The time of day of the instant 0, in milliseconds. */
  readonly start: number;
  readonly list: readonly Observation[];
  readonly chapters: readonly Chapter[];
}

export interface Observation {
  readonly process: ProcessId;
  /** In microseconds of the run. No two are equal. */
  readonly at: number;
  readonly change: Partial<State> | null;
  readonly sent: { readonly to: ProcessId; readonly token: Token } | null;
  readonly said: Said | null;
}

interface Replay {
  readonly self: ProcessId;
  readonly list: Observations['list'];
  /** The position of its next observation. */
  readonly next: number;
  readonly seen: State;
}

export const observedProtocol = (id: string): Protocol<Observed> => ({
  id,
  channels: {},
  rules: [],
  milestones: ['observed'],
  auditor: { invariants: [], begin: () => null, observe: (ghost) => [ghost, []] },
  boot: ({ self, config: { list }, stable }, now) => waitFrom({ self, list, next: 0, seen: stable }, now ?? 0, []),
  step(state, event, now) {
    const { list, next, seen } = state.context;
    const observation = list[next];
    if (event.kind !== 'timer' || observation === undefined) return [state, []];
    const { change, sent } = observation;
    const effects: Effect<Observed>[] = [{ type: 'reach', milestone: 'observed', facts: { number: next } }];
    if (sent)
      effects.push({ type: 'send', to: sent.to, connection: null, message: { type: 'seen', token: sent.token } });
    return waitFrom(
      { ...state.context, next: next + 1, seen: change ? { ...seen, ...change } : seen },
      now ?? 0,
      effects,
    );
  },
  emptyStable: () => unknownState,
});

function waitFrom(replay: Replay, now: number, effects: readonly Effect<Observed>[]): Reaction<Observed> {
  const { self, list } = replay;
  let { next } = replay;
  while (next < list.length && list[next]?.process !== self) next++;
  const state = { value: 'replays', context: { ...replay, next } } as const;
  const wait = duration(Math.max(1, (list[next]?.at ?? 0) - now));
  return [
    state,
    next < list.length ? [...effects, { type: 'startTimer', timer: 'next', between: [wait, wait] }] : effects,
  ];
}
