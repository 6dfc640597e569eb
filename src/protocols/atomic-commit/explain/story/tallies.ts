import type { Tally } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import type { CommitMessage } from '../../model/messages';
import { coordinatorOf, participantOf, placeOf } from '../../model/processes';
import { decisionIn } from '../../model/records';
import type { AtomicCommit } from '../../model/state';
import { say } from './parts';
import { underWay } from './under-way';

type CommitWorld = World<AtomicCommit>;

/** What a process counts: from whom it needs an answer, and who has answered. */
interface Count {
  readonly of: 'yes' | 'precommits' | 'acks';
  readonly by: ProcessId;
  readonly need: readonly ProcessId[];
  readonly have: readonly ProcessId[];
  /** Who has answered otherwise, and so does not count. */
  readonly refused: readonly ProcessId[];
  /** The message that counts. */
  readonly answer: CommitMessage;
}

export const tallies = (world: CommitWorld): readonly Tally[] =>
  world.processes.flatMap(({ id }) => countBy(world, id) ?? []).map((count) => tallyOf(world, count));

function countBy(world: CommitWorld, by: ProcessId): Count | null {
  const process = processOf(world, by);
  const state = placeOf(process) ?? '';
  const participant = participantOf(process);
  if (participant !== null) {
    const { termination, tx } = participant;
    if (state !== 'spreading' || termination === null || tx === null) return null;
    const { asked: need, acks: have } = termination;
    return { of: 'precommits', by, need, have, refused: [], answer: { type: 'ACK', tx } };
  }
  const coordinator = coordinatorOf(process);
  if (coordinator === null || coordinator.tx === null) return null;
  const { tx, votes, told: need, acks: have, config, hasPrecommitted } = coordinator;
  if (telling.includes(state)) {
    // A participant that has decided otherwise acknowledges only that it has heard the coordinator.
    const refused = need.filter((id) => {
      const own = decisionIn(processOf(world, id)?.disk.stable.log ?? [], tx);
      return own !== null && own !== coordinator.decision;
    });
    return { of: 'acks', by, need, have, refused, answer: { type: 'ACKNOWLEDGMENT', tx } };
  }
  if (state === 'preCommit') return { of: 'precommits', by, need, have, refused: [], answer: { type: 'ACK', tx } };
  if (!voting.includes(state) || (hasPrecommitted && state === 'committing')) return null;
  const said = (vote: 'YES' | 'NO') => config.participants.filter((id) => votes[id] === vote);
  const answer = { type: 'VOTE', tx, vote: 'YES' } as const;
  return { of: 'yes', by, need: config.participants, have: said('YES'), refused: said('NO'), answer };
}
const voting: readonly string[] = ['waiting', 'canCommit', 'precommitting', 'committing', 'aborting'];
const telling: readonly string[] = ['committed', 'doCommit', 'aborted'];

function tallyOf(world: CommitWorld, { of, by, need, refused, answer, ...count }: Count): Tally {
  const name = nameIn(world, by);
  const answered = comingTo(world, by, answer);
  const have = count.have.filter((id) => !refused.includes(id));
  const coming = need.filter((id) => answered.includes(id) && !have.includes(id) && !refused.includes(id));
  const missing = need.filter((id) => !have.includes(id) && !coming.includes(id));
  const whyMissing = (id: ProcessId) =>
    refused.includes(id) ? `refused.${of}` : processOf(world, id)?.status === 'up' ? 'silent' : 'down';
  const quorum = {
    name: null,
    need: need.length,
    have: [...have.map((id) => ({ id, coming: false })), ...coming.map((id) => ({ id, coming: true }))],
    missing: missing.map((id) => {
      const sentence = say(`missing.${whyMissing(id)}`, { name: nameIn(world, id), count: 1 });
      return { id, why: { sentence, holds: false, count: null, step: null } };
    }),
  };
  return {
    ...{ of: say(`tally.${of}`), by, slot: null, value: null, era: 'none' },
    note: say(`tally.${of}.note`, { name, need: need.length }),
    enough: need.every((id) => have.includes(id)),
    quorums: [quorum],
  };
}

/** Who has given this answer, if it has not arrived yet. */
const comingTo = (world: CommitWorld, receiver: ProcessId, answer: CommitMessage): readonly ProcessId[] =>
  underWay(world).flatMap(({ from, to, message }) => {
    const isNo = message.type === 'VOTE' && message.vote === 'NO';
    return to === receiver && message.type === answer.type && message.tx === answer.tx && !isNo ? [from] : [];
  });
