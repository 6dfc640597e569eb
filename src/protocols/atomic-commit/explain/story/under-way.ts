import { entries } from '../../../../engine/kernel/agenda';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { positionOf, type World } from '../../../../engine/kernel/world';
import type { CommitMessage } from '../../model/messages';
import { contextOf } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';

export interface UnderWay {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: CommitMessage;
}

/**
 * All messages that will arrive: none over a cut link. Those in an outbox count, because the page skips the steps that only
 * send. But a paused process sends nothing.
 */
export function underWay(world: World<AtomicCommit>): readonly UnderWay[] {
  const { agenda, processes, links } = world;
  const flying = entries(agenda).flatMap((item) =>
    item.type === 'arrive' && item.parcel.type === 'message'
      ? [{ from: item.from, to: item.to, message: item.parcel.message }]
      : [],
  );
  const waiting = processes
    .filter(({ status }) => status === 'up')
    .flatMap((process) =>
      (contextOf(process)?.outbox ?? []).map(({ to, message }) => ({ from: process.id, to, message })),
    );
  return [...flying, ...waiting].filter(
    ({ from, to }) => links[positionOf(world, from)]?.[positionOf(world, to)]?.cut !== true,
  );
}
