import { type Model, modelOf } from '../../../src/engine/contract/model';
import { duration, type ProcessId, processId } from '../../../src/engine/kernel/ids';
import type { Effect, Protocol, Reaction } from '../../../src/engine/kernel/protocol';
import type { Referee, Seen } from '../../../src/engine/kernel/referee';
import type { Setup } from '../../../src/engine/kernel/world';
import { auditorOf } from '../../../src/protocols/shared/audit';

/** Lamport's `TwoPhase.tla` as a protocol. Its spontaneous actions are timers, and its messages are never used up. */
interface TwoPhase {
  state: {
    readonly self: ProcessId;
    readonly place: string;
    readonly prepared: readonly ProcessId[];
    readonly config: TwoPhase['config'];
  };
  stable: null;
  message: { readonly type: 'Prepared' | 'committed' | 'aborted' };
  timer: 'prepared' | 'committed' | 'aborted';
  request: never;
  result: never;
  milestone: never;
  channel: never;
  config: { readonly managers: readonly ProcessId[] };
  kind: 'tm' | 'rm';
}

const tm = processId(0);
const send = (to: ProcessId, type: TwoPhase['message']['type']): Effect<TwoPhase> => ({
  type: 'send',
  to,
  connection: null,
  message: { type },
});

/** A state, with a timer for each action that is enabled in it. */
function enter(state: TwoPhase['state'], sends: readonly Effect<TwoPhase>[] = []): Reaction<TwoPhase> {
  const { place, prepared, config } = state;
  const mayCommit = place === 'init' && prepared.length === config.managers.length;
  const enabled = {
    prepared: place === 'working',
    committed: mayCommit,
    aborted: place === 'working' || place === 'init',
  };
  const timers = (Object.keys(enabled) as TwoPhase['timer'][]).map(
    (timer): Effect<TwoPhase> =>
      enabled[timer]
        ? { type: 'startTimer', timer, between: [duration(1e6), duration(1e6)] }
        : { type: 'stopTimer', timer },
  );
  return [state, [...sends, ...timers]];
}

/** A manager never leaves its decision, so nothing has to be remembered. */
const referee: Referee<TwoPhase, null, string | null, true> = {
  invariants: [{ id: 'TCConsistent', source: 'TCommit.tla' }],
  first: () => null,
  remember: (_, { before, after }) => [null, decisionOf(after) === decisionOf(before) ? null : true],
  see: decisionOf,
  judge(_, { sights }, report) {
    if (sights.includes('committed') && sights.includes('aborted')) report('TCConsistent', {});
  },
};

function decisionOf({ id, state }: Seen<TwoPhase>): string | null {
  return id !== tm && (state?.place === 'committed' || state?.place === 'aborted') ? state.place : null;
}

const protocol: Protocol<TwoPhase> = {
  ...{ id: 'TwoPhase', channels: {}, rules: [], milestones: [], emptyStable: () => null },
  boot: ({ self, kind, config }) => enter({ self, config, place: kind === 'tm' ? 'init' : 'working', prepared: [] }),
  step(state, event) {
    if (event.kind === 'timer') {
      const { timer } = event;
      if (state.self === tm)
        return enter(
          { ...state, place: timer },
          state.config.managers.map((to) => send(to, timer as 'aborted')),
        );
      return enter({ ...state, place: timer }, timer === 'prepared' ? [send(tm, 'Prepared')] : []);
    }
    if (event.kind !== 'message') return [state, []];
    if (event.message.type !== 'Prepared') return enter({ ...state, place: event.message.type });
    if (state.place !== 'init') return [state, []];
    return enter({ ...state, prepared: [...new Set([...state.prepared, event.from])] });
  },
  auditor: auditorOf(referee),
};

export const twoPhaseModel: Model = modelOf<TwoPhase>({
  ...{ protocol, requests: () => [], takes: () => false, goals: [], trials: {}, small: {} },
  suspicions: ['prepared', 'committed', 'aborted'],
  keepsMessages: true,
  sets: ['prepared'],
  symmetry: { alike: ({ config }) => config.managers, ids: ['prepared'], keyed: [], fixed: ['config'] },
});

export function twoPhaseSetup(count: number): Setup<TwoPhase> {
  const managers = Array.from({ length: count }, (_, i) => processId(i + 1));
  return {
    ...{ protocol: protocol.id, seed: 1, config: { managers }, start: 'all', rulesOff: [] },
    processes: [tm, ...managers].map((id) => ({ id, name: `M${id}`, kind: id === tm ? 'tm' : 'rm', stable: null })),
    timing: { latency: [duration(1), duration(1)], disk: [duration(1), duration(1)] },
  };
}
