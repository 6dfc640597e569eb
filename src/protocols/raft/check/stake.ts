import type { Stake } from '../../../engine/contract/model';
import type { Trace } from '../../../engine/kernel/trace';
import { at, toArray } from '../../../engine/kernel/vector';
import { isRunning } from '../../../engine/kernel/world';
import { stakeFaults } from '../../shared/stake-faults';
import { isWrite } from '../model/commands';
import { lastPosition, type Position, termAt } from '../model/log';
import type { Raft, RaftContext, RaftRequest } from '../model/state';

const nextWrite: RaftRequest = { type: 'set', key: 'next', value: '1' };

/** Whether the last write that a leader has appended is kept or lost. */
export function stake(trace: Trace<Raft>): Stake<Raft> | null {
  const entry = lastWrite(trace);
  if (entry === undefined) return null;
  return {
    bounds: stakeFaults({ terms: 1, heartbeats: 0 }),
    request: entry.request,
    // Without the empty entry, a new leader decides nothing until a client writes.
    ...(trace.setup.config.noOp === false && { requests: [{ to: null, request: nextWrite }] }),
    hasBegun: ({ processes }) =>
      processes.filter(isRunning).some(({ state }) => termAt(state.context.stable.log, entry.index) === entry.term),
    knownIn: ({ processes }) =>
      processes.filter(isRunning).flatMap(({ id: by, state: { context } }) => {
        const outcome = fateOf(entry, context);
        return outcome === null ? [] : [{ outcome, by }];
      }),
  };
}

const lastWrite = ({ head: { world }, steps }: Trace<Raft>): (Position & { readonly request: number }) | undefined =>
  toArray(world.requests)
    .filter(({ request }) => isWrite(request))
    .flatMap(({ id: request, step }) =>
      (at(steps, step)?.effects ?? []).flatMap((effect) =>
        effect.type === 'persist' ? [{ ...lastPosition(effect.stable.log), request }] : [],
      ),
    )
    .at(-1);

/** What a server knows from its committed entries. The terms in a log never decrease, so a newer entry before this one ends it too. */
function fateOf({ index, term }: Position, { stable: { log }, commitIndex }: RaftContext): 'kept' | 'lost' | null {
  const nearest = Math.max(Math.min(index, commitIndex), log.base.index);
  const found = termAt(log, nearest) ?? 0;
  if (found === term) return nearest >= index ? 'kept' : null;
  return (found > term ? nearest <= index : nearest >= index) ? 'lost' : null;
}
