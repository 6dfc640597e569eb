import type { Handler, Handling, Line, Outcome, Value } from '../../../engine/contract/algorithm';
import type { Facts } from '../../../engine/kernel/protocol';
import type { Sentence } from '../../../engine/kernel/sentence';
import { countOf, sends } from '../../shared/algorithm';
import { lastIndex, membersIn } from '../model/log';
import type { RaftMessage } from '../model/messages';
import type { Raft, RaftContext, RaftRequest } from '../model/state';

export type RaftStep = Handling<Raft>;
export type RaftLine = Line<Raft>;
export type RaftHandler = Handler<Raft>;

export const catalogue = 'raft-algorithm';
export const say = (id: string, values: Facts = {}): Sentence => ({ id: `${catalogue}.${id}`, values });

/** The boxes of figure 2 in the Raft paper, and the parts of its "Rules for Servers". */
type Box = 'State' | 'RequestVote' | 'AppendEntries' | 'All Servers' | 'Followers' | 'Candidates' | 'Leaders';
export const figure2 = say('source.figure', { number: 2 });
export const cite = (box: Box, rule?: number): Sentence =>
  rule === undefined ? say('source.box', { box }) : say('source.rule', { box, rule });
export const dissertation = (section: string): Sentence => say('source.dissertation', { section });

export const was = ({ before }: RaftStep): RaftContext => before.context;
export const now = ({ after }: RaftStep): RaftContext => after.context;
/** What the server knows once it has handled the event, and before that gives it another role. */
export const afterEvent = (step: RaftStep): RaftContext =>
  (step.moves()[0]?.actions.at(-1)?.after as RaftContext | undefined) ?? now(step);
export const leads = ({ before }: RaftStep): boolean => before.value === 'leader';
export const requestOf = ({ event }: RaftStep): RaftRequest | null =>
  event?.kind === 'request' ? event.request : null;

/** "3" or "3–5". */
export const span = (first: number, last: number): string => (first === last ? `${first}` : `${first}–${last}`);

/** A message that leaves in this step only if the disk has nothing to write. */
export const promised = (step: RaftStep, type: RaftMessage['type']): Outcome =>
  sends(step, type) || { value: say('value.waitsForDisk') };

/** The votes that a candidate has counted, before it became anything else. During a joint change, there are two counts. */
export function votesIn(step: RaftStep): Value {
  const { role, stable } = afterEvent(step);
  const { voters, outgoing } = membersIn(stable.log);
  const among = (ids: readonly number[]): number =>
    ids.filter((id) => role.type === 'candidate' && role.votes[id]).length;
  if (outgoing.length === 0) return countOf(among(voters), voters.length);
  return [outgoing, voters].map((ids) => `${among(ids)}/${ids.length}`).join(', ');
}

/** A line that has appended an entry. */
export const lastEntry = (step: RaftStep): Outcome => ({
  value: say('value.index', { value: lastIndex(now(step).stable.log) }),
});
