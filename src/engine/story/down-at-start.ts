import type { Claim, Past } from '../contract/story';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { processOf } from '../kernel/world';

/** More names do not fit the line. */
const mostNames = 4;

/** The opening of a run, which names the processes that its first acts have not started. */
export function withDownAtStart<P extends ProtocolTypes>(opening: Claim, { setup, head }: Past<P>): Claim {
  const names = setup.processes.flatMap(({ id, name, kind, waitsBeside }) =>
    kind !== 'client' && waitsBeside === undefined && processOf(head.world, id)?.incarnation === 0 ? name : [],
  );
  const count = names.length;
  if (count === 0) return opening;
  const down: Sentence = {
    id: 'story.downAtStart',
    values: { others: names.slice(0, -1), last: names.at(-1) ?? '', count, isLong: count > mostNames },
  };
  const { because } = opening;
  // An unusual reason tells what is on the disks.
  if (!because?.isUnusual) return { ...opening, because: { ...down, isUnusual: true } };
  const parts = { first: down, second: because };
  return { ...opening, because: { id: 'story.end.both', values: {}, parts, isUnusual: true } };
}
