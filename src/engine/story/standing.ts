import type { Past, Story } from '../contract/story';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { nameIn } from '../kernel/world';

/** Who is stuck, who leads, or what is chosen. Null if none of these is known, as during an election. */
export const standingOf = (past: Past<ProtocolTypes>, story: Story<ProtocolTypes>): Sentence | null =>
  story.waiting?.(past)?.claim.says ?? (story.standing ? story.standing(past) : leadership(past, story));

/** Names the leader that can commit, or says that there can be none. */
function leadership({ head: { world } }: Past<ProtocolTypes>, story: Story<ProtocolTypes>): Sentence | null {
  const availability = story.receipts?.availability?.(world);
  if (availability === 'stuck') return { id: 'story.end.noQuorum', values: {} };
  const leaders = world.processes.filter((each) => each.status === 'up' && story.place(each, world).role === 'leads');
  const [leader, rival] = leaders;
  if (availability !== 'writable' || leader === undefined || rival !== undefined) return null;
  const name = nameIn(world, leader.id);
  const { values } = story.period(world);
  return { id: 'story.end.leads', values: { epoch: 'none', term: 'none', ...(values.name === name && values), name } };
}
