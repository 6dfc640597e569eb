import { type ProcessId, processId } from '../../../../../engine/kernel/ids';
import { isCut, processOf } from '../../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../../ui/panels/sheet';
import { contextOf, type Server } from '../../../explain/ensemble';
import { quorumSize } from '../../../model/quorum-verifier';
import type { Ballot, Election, ZooKeeper } from '../../../model/state';
import { type Tally, tally } from './tally';

/** The place for the ballot of one voter. */
export interface Slot {
  readonly voter: ProcessId;
  readonly ballot: Ballot | null;
  /** Whether the last step has changed it. */
  readonly isNew: boolean;
  /** The other candidate that it named before that step. */
  readonly replaced: ProcessId | null;
  /** Whether messages of this voter cannot arrive. */
  readonly isCut: boolean;
}

/** `settled`: the server has a leader, but a reconfiguration has named it or has changed the voters since. */
export type Verdict = 'noVote' | 'tooFew' | 'uncounted' | 'unconfirmed' | 'majority' | 'decided' | 'settled';

export interface OpenBox extends Tally {
  readonly id: ProcessId;
  readonly status: 'up' | 'paused';
  readonly round: number;
  readonly slots: readonly Slot[];
  /** Null if no number of votes makes a quorum, as with weights. */
  readonly need: number | null;
  readonly verdict: Verdict;
}

export type BallotBox = OpenBox | { readonly id: ProcessId; readonly status: 'down' | 'noElection' };

export const isOpen = (box: BallotBox): box is OpenBox => 'slots' in box;

type Worlds = Pick<SheetMoment<ZooKeeper>, 'world' | 'before'>;

/** The ballot box of each server. */
export const ballotBoxes = (worlds: Worlds): readonly BallotBox[] =>
  worlds.world.processes.map((server) => boxOf(server, worlds));

function boxOf(server: Server, { world, before }: Worlds): BallotBox {
  const { id } = server;
  const context = contextOf(server);
  if (context === null) return { id, status: 'down' };
  const { election, config } = context;
  const counted = tally(context);
  const ballots = election[counted.box];
  const senders = Object.keys(ballots).map((sid) => processId(Number(sid)));
  if (election.decided !== null && senders.length === 0) return { id, status: 'noElection' };
  const earlier = before && contextOf(processOf(before, id))?.election[counted.box];
  const slots = [...new Set([...config.voters, ...senders])].map((voter): Slot => {
    const [ballot = null, old] = [ballots[voter], earlier?.[voter]];
    const isNew = ballot !== null && (old === undefined || !isSame(old, ballot));
    const isSwitch = isNew && old?.electionEpoch === ballot.electionEpoch && old.leader !== ballot.leader;
    return { voter, ballot, isNew, replaced: isSwitch ? old.leader : null, isCut: isCut(world, voter, id) };
  });
  return {
    ...counted,
    id,
    status: server.status === 'paused' ? 'paused' : 'up',
    round: election.round,
    slots,
    need: config.groups === null && !config.joint ? quorumSize(config) : null,
    verdict: verdictOf(election, counted),
  };
}

function verdictOf({ decided, hasCountedQuorum }: Election, { box, candidate, isQuorum }: Tally): Verdict {
  if (decided !== null) return isQuorum ? 'decided' : 'settled';
  if (hasCountedQuorum) return 'majority';
  if (candidate < 0) return 'noVote';
  if (!isQuorum) return 'tooFew';
  return box === 'received' ? 'uncounted' : 'unconfirmed';
}

const fields = ['leader', 'zxid', 'electionEpoch', 'peerEpoch', 'state'] as const;
const isSame = (a: Ballot, b: Ballot): boolean => fields.every((field) => a[field] === b[field]);
