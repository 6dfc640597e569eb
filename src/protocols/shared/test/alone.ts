import { instant, type ProcessId, processId, requestId } from '../../../engine/kernel/ids';
import type { BootInput, Effect, ProcessEvent, Protocol, ProtocolTypes } from '../../../engine/kernel/protocol';

/** One process. The test plays the other processes, the clock and the disk. */
export interface Alone<P extends ProtocolTypes> {
  readonly state: () => P['state'];
  readonly ring: (timer: P['timer']) => void;
  readonly hear: (from: number, message: P['message']) => void;
  readonly ask: (request: P['request']) => void;
  /** The disk completes all writes. */
  readonly save: () => void;
  /** The process crashes and starts again with what its disk has. */
  readonly restart: () => void;
  /** The messages since the last call, with their receivers. */
  readonly sent: () => readonly (readonly [to: ProcessId, message: P['message']])[];
  /** The answers to clients since the last call. */
  readonly answers: () => readonly P['result'][];
}

export function alone<P extends ProtocolTypes>(
  protocol: Protocol<P>,
  input: Omit<BootInput<P>, 'rulesOff' | 'stable'>,
): Alone<P> {
  let saved = protocol.emptyStable(input.config);
  const boot = () => protocol.boot({ ...input, rulesOff: [], stable: saved });
  let [state, effects] = boot();
  const lastWrite = (from: readonly Effect<P>[]) => from.findLast((effect) => effect.type === 'persist');
  let unwritten = lastWrite(effects) ?? null;
  let asked = 0;
  const hand = (event: ProcessEvent<P>): void => {
    const [next, wanted] = protocol.step(state, event);
    state = next;
    effects = [...effects, ...wanted];
    unwritten = lastWrite(wanted) ?? unwritten;
  };
  const taken = <T extends Effect<P>['type']>(type: T) => {
    const isWanted = (effect: Effect<P>): effect is Extract<Effect<P>, { readonly type: T }> => effect.type === type;
    const found = effects.filter(isWanted);
    effects = effects.filter((effect) => !isWanted(effect));
    return found;
  };
  return {
    state: () => state,
    ring: (timer) => hand({ kind: 'timer', timer }),
    hear: (from, message) =>
      hand({ kind: 'message', from: processId(from), connection: null, message } as ProcessEvent<P>),
    ask: (request) => hand({ kind: 'request', id: requestId(++asked), request, at: instant(0) }),
    save() {
      while (unwritten !== null) {
        saved = unwritten.stable;
        unwritten = null;
        hand({ kind: 'synced', stable: saved });
      }
    },
    restart() {
      [state, effects] = boot();
      unwritten = lastWrite(effects) ?? null;
    },
    sent: () => taken('send').map(({ to, message }) => [to, message]),
    answers: () => taken('reply').map(({ result }) => result),
  };
}
