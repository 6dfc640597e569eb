import type { ElectionResult, Elections, Win } from '../../../../engine/contract/elections';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { supportersOfProposal } from '../../model/election/election';
import { isBetter } from '../../model/election/vote';
import type { Vote } from '../../model/messages';
import { weightOf } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { shortZxid, startsEpoch } from '../../model/zxid';
import { contextOf, placeOf, voteOf } from '../ensemble';
import { newerButDown, repairBetween } from './first-disks';
import type { ClaimKind } from './kinds';
import { isCut } from './overview';
import { say } from './say';

const replaces: readonly ClaimKind[] = [
  'serves',
  'follows',
  'observes',
  'committed',
  'stranded',
  'stepsDown',
  'noticed',
  'silent',
  'givesUp',
];

export const elections: Elections<ZooKeeper> = {
  milestone: 'serving',
  replaces,
  withFate: ['survives', 'lost'] satisfies ClaimKind[],
  result: (past, win) => electionResult(worldAt(past, win.step), win),
  repair: (past, since) => repairBetween(worldAt(past, since), past.head.world),
};

/** `world` is the one in which the winner begins to serve. */
export function electionResult(world: World<ZooKeeper>, { process }: Win): ElectionResult {
  const epoch = contextOf(processOf(world, process))?.stable.currentEpoch ?? 0;
  return {
    says: say('claim.serves', { name: nameIn(world, process), epoch }),
    because: whyWon(world, process, epoch),
    absent: newerButDown(world, process),
  };
}

/** Compares the first vote of the winner with the best first vote of the others. */
function whyWon(world: World<ZooKeeper>, winner: ProcessId, epoch: number): Sentence | null {
  const context = contextOf(processOf(world, winner));
  if (context === null) return null;
  const { config, election } = context;
  const own = election.initial;
  const others = world.processes.flatMap((server): readonly Vote[] => {
    const vote = contextOf(server)?.election.initial;
    const isOnItsWay = placeOf(server)?.state === 'LOOKING' && !isCut(world, server.id, winner);
    const takesPart = server.id !== winner && (voteOf(server)?.leader === winner || isOnItsWay);
    // An observer has no vote of its own. A vote with the new epoch is from after this election.
    return takesPart && vote?.leader === server.id && vote.peerEpoch < epoch ? [vote] : [];
  });
  // The first vote of a voter that has crashed since is unknown. And a vote without weight loses, however good it looks.
  const isUnknown = (id: ProcessId): boolean => id !== winner && !others.some(({ leader }) => leader === id);
  if (supportersOfProposal(election).some(isUnknown) || others.some(({ leader }) => weightOf(config, leader) === 0))
    return null;
  const [second] = others.toSorted((a, b) => (isBetter(config, a, b) ? -1 : 1));
  if (second === undefined) return null;
  const [name, rival] = [nameIn(world, winner), nameIn(world, second.leader)];
  if (isBetter(config, second, own)) return say('won.late', { name, rival });
  if (config.variant === 'paper') return say('won.onlyId');
  const longer = others.find(({ zxid }) => zxid > own.zxid);
  if (longer) return say('won.epochFirst', { rival: nameIn(world, longer.leader) });
  if (second.peerEpoch < own.peerEpoch) return say('won.epoch', { name });
  // A vote of an older epoch can have the zxid of the winner, and the second one a smaller zxid.
  if (others.some(({ zxid }) => zxid === own.zxid && zxid > second.zxid)) return null;
  if (second.zxid < own.zxid)
    return say('won.zxid', { name, zxid: shortZxid(own.zxid), isWrite: !startsEpoch(own.zxid) });
  if (others.some(({ peerEpoch, zxid }) => peerEpoch !== own.peerEpoch || zxid !== own.zxid))
    return say('won.tie', { name, rival });
  const count = others.length + 1;
  return say('won.id', { name, count, areAll: count === world.processes.filter(isRunning).length });
}
