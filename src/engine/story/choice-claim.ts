import type { SharedClaimKind } from '../contract/claim-kinds';
import type { Claim, Past, Story } from '../contract/story';
import { isByHand } from '../kernel/by-hand';
import type { ProcessId } from '../kernel/ids';
import { inFlight } from '../kernel/intervene';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { last } from '../kernel/vector';
import { nameIn } from '../kernel/world';

export const choiceKind: SharedClaimKind = 'choice';

/** What the user has just chosen in a run by hand, or null. A protocol would tell the same act as a fault of the network or of a clock. */
export function choiceClaim<P extends ProtocolTypes>(
  { steps, head: { world } }: Past<P>,
  story: Pick<Story<P>, 'tokens'>,
): Claim | null {
  const occurrence = isByHand(world) ? last(steps)?.occurrence : undefined;
  if (occurrence?.type !== 'act') return null;
  const { act } = occurrence;
  if (act.type === 'timer')
    return choice({ id: 'story.byHand.fires', values: { name: nameIn(world, act.process) } }, [act.process]);
  if (act.type !== 'deliverNow') return null;
  const chosen = inFlight(world).filter(({ id }) => world.hand?.chosen.includes(id));
  const meant = chosen.find(({ id }) => id === act.message);
  if (meant?.parcel.type !== 'message') return null;
  const receivers = chosen.filter(({ from }) => from === meant.from).map(({ to }) => to);
  const values = {
    // A headline has room only for the beginning of the label.
    what: story.tokens(meant.parcel.message, world)[0]?.name ?? meant.parcel.message.type,
    name: nameIn(world, meant.from),
    to: nameIn(world, meant.to),
    count: receivers.length,
  };
  return choice({ id: 'story.byHand.delivers', values }, receivers);
}

const choice = (says: Sentence, processes: readonly ProcessId[]): Claim => ({
  kind: choiceKind,
  actor: null,
  says,
  because: null,
  chapter: null,
  weight: 0,
  tone: 'plain',
  about: processes.map((id) => ({ type: 'process', id })),
  next: null,
  contest: null,
  isKey: false,
  terms: [],
});
