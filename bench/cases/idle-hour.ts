import { entries } from '../../src/cli/entries';
import { savedRunOf } from '../../src/engine/sharing/save-run';
import { liveCluster } from '../../src/state/player/live/live-fixture';
import { isMoving } from '../../src/state/player/playback/is-moving';
import { heapAfterCollection } from './retained';

export interface IdleHour {
  /** The heap after the hour, divided by the heap before it. */
  readonly growth: number;
  readonly addedBytes: number;
}

/** Gives a healthy cluster under Play the frames of an hour, without a page. Throws if that changes what a link contains. */
export async function measureIdleHour({
  protocol,
  servers,
}: {
  readonly protocol: string;
  readonly servers: number;
}): Promise<IdleHour> {
  const entry = entries.find((each) => each.protocol.id === protocol);
  const { get, watch } = liveCluster(`---\nprotocol: ${protocol}\nservers: ${servers}\n---\nrun settled`, entry);
  const linked = (): string => JSON.stringify(savedRunOf(get(), { scenarios: [] }));
  const link = linked();
  get().play();
  await watch(60);
  const before = heapAfterCollection();
  await watch(3600);
  const after = heapAfterCollection();
  if (!isMoving(get())) throw new Error('the cluster has stopped within an idle hour');
  if (linked() !== link) throw new Error('an idle hour has changed the link');
  return { growth: after / before, addedBytes: after - before };
}
