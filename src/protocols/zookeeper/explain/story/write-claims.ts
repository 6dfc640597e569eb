import type { Question } from '../../../../engine/contract/describe';
import type { WhatIf } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { RuleId } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { last, lowerBound } from '../../../../engine/kernel/vector';
import { hasCutLink, isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { statedAs } from '../../../shared/proved';
import { about } from '../../../shared/story';
import { unawaitedFar } from '../../../shared/timing-claim';
import { isSame } from '../../model/memory';
import { isQuorum, quorumSize } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { counterOf, epochOf, parseZxid, shortZxid, type Zxid } from '../../model/zxid';
import { contextOf, leaderKnownTo, logOf, placeOf, type Server } from '../ensemble';
import { allowsTwoQuorums, configIn, configOf, listOf } from '../voter-lists';
import { whyNotLasting } from './basis';
import { votersUp } from './election-claims';
import type { Claim } from './kinds';
import { whatMayFail, whyMajority, withoutObservers } from './majority';
import {
  countsLog,
  findWrite,
  followersOf,
  hasWrite,
  isCut,
  isFirst,
  isOpen,
  overviewOf,
  reachesQuorum,
} from './overview';
import { claimOf, fact, factClaim, say, surprise, surprisingFact } from './say';
import { sendersTo } from './tallies';

/** Whether a leader runs that can commit something now. */
export function canCommit(world: World<ZooKeeper>): boolean {
  const { leader } = overviewOf(world);
  if (leader === null || processOf(world, leader.id)?.status !== 'up') return false;
  return commitsAlone(world) || isQuorum(configOf(world, leader.id), reachedBy(world, leader.id));
}

/** A leader has lost its majority and does not know yet. */
export function cutOffClaim(world: World<ZooKeeper>): Claim | null {
  const { leader, config } = overviewOf(world);
  if (leader === null || processOf(world, leader.id)?.status !== 'up' || canCommit(world)) return null;
  const within = reachedBy(world, leader.id);
  const name = nameIn(world, leader.id);
  const told = factClaim('cutOff', leader.id, { name }, { isKey: true, about: about(leader.id), next: remedy(world) });
  if (config.groups !== null) return { ...told, because: whyMajority(config) };
  // Earlier writes can have ACKs from before the cut. If the cut stops only one direction, their followers can still answer.
  const coming = sendersTo(world, leader.id);
  const mayAnswer = (zxid: Zxid): readonly ProcessId[] =>
    votersUp(world).filter(
      (id) => isOpen(world, id, leader.id) && hasWrite(logOf(processOf(world, id) as Server), zxid),
    );
  const stuck = leader.role.outstanding.findLast(({ txn: { zxid }, acks }) =>
    [...acks, ...(coming.get(zxid) ?? []), ...mayAnswer(zxid)].every((id) => within.includes(id)),
  )?.txn.zxid;
  const isLast = leader.role.outstanding.some(({ txn }) => coming.get(txn.zxid)?.some((id) => !within.includes(id)));
  if (stuck === undefined)
    return {
      ...told,
      ...(isLast && { kind: 'lastAcks', says: say('claim.lastAcks', { name }) }),
      because: (isLast ? say : fact)(isLast ? 'because.lastAcks' : 'because.cutOff', {
        have: within.length,
        of: config.voters.length,
        ...withoutObservers(config),
      }),
    };
  const values = { zxid: shortZxid(stuck), have: within.length, need: quorumSize(config) };
  const countedSlot = lowerBound(leader.context.stable.history, ({ zxid }) => zxid >= stuck);
  return { ...told, countedSlot, because: surprisingFact('stuck', values), next: whyOpen(leader.id, stuck) };
}

const whyOpen = (leader: ProcessId, zxid: Zxid): Question => ({
  kind: 'notCommitted',
  about: { type: 'entry', process: leader, key: String(zxid) },
  asked: say('ask.notCommitted', { zxid: shortZxid(zxid) }),
});

/** Whether the leader needs no quorum, because the user has turned that rule off. */
export const commitsAlone = ({ setup }: World<ZooKeeper>): boolean => setup.rulesOff.includes('majority-commits');

/** Whether a commit needs a quorum of disks. Two rules see to that, and the user can turn them off. */
const needsDisks = (world: World<ZooKeeper>): boolean =>
  !commitsAlone(world) && !world.setup.rulesOff.includes('log-before-ack');

/**
 * Some servers have all lost the leader, and are too few to elect another one. If they already looked for it before the latest event, this
 * must not hide the result of that event.
 */
export function strandedClaim(world: World<ZooKeeper>, beforeEvent?: () => World<ZooKeeper>): Claim | null {
  const { leader, electors, config } = overviewOf(world);
  if (leader === null) return null;
  const stranded = votersUp(world).filter((id) => isCut(world, id, leader.id));
  const [first] = stranded;
  const areLooking = stranded.every((id) => electors.includes(id));
  if (first === undefined || !areLooking || isQuorum(config, stranded)) return null;
  const before = beforeEvent?.();
  const isOld = (id: ProcessId): boolean =>
    before !== undefined && placeOf(processOf(before, id))?.state === 'LOOKING' && isCut(before, id, leader.id);
  if (stranded.every(isOld)) return null;
  const count = stranded.length;
  // A server joins a leader only if that leader itself says so (FastLeaderElection.checkLeader).
  const hearsOfIt = (id: ProcessId): boolean => reachesQuorum(world, id, followersOf(world, leader.id));
  const kind = stranded.every((id) => isOpen(world, id, leader.id) || hearsOfIt(id)) ? 'unheard' : 'cut';
  const values = {
    kind,
    count,
    name: nameIn(world, first),
    leader: nameIn(world, leader.id),
    ...withoutObservers(config),
  };
  return factClaim('stranded', count === 1 ? first : null, values, {
    ...(kind === 'unheard' && { because: surprisingFact('stranded', values) }),
    about: about(...stranded),
    next: remedy(world),
  });
}

/**
 * Servers that have promised a newer epoch than the one of the leader, and so refuse it (Learner.registerWithLeader). A majority that
 * has lost its disks can elect such a leader.
 */
export function bannedClaim(world: World<ZooKeeper>): Claim | null {
  const { leader } = overviewOf(world);
  if (leader === null) return null;
  const { epoch } = leader.role;
  const promisedBy = (id: ProcessId): number => processOf(world, id)?.disk.stable.acceptedEpoch ?? 0;
  const banned = votersUp(world).filter((id) => id !== leader.id && promisedBy(id) > epoch);
  const [first] = banned;
  if (first === undefined) return null;
  const values = {
    count: banned.length,
    name: nameIn(world, first),
    leader: nameIn(world, leader.id),
    promised: promisedBy(first),
    epoch,
    ...withoutObservers(world.setup.config),
  };
  return factClaim('banned', banned.length === 1 ? first : null, values, {
    about: about(...banned, leader.id),
  });
}

export function remedy(world: World<ZooKeeper>): WhatIf | null {
  if (hasCutLink(world)) return { asks: say('ask.heals'), commands: ['heal'] };
  const down = world.processes.find((server) => !isRunning(server));
  const name = down === undefined ? null : nameIn(world, down.id);
  return name === null ? null : { asks: say('ask.starts', { name }), commands: [`start ${name}`] };
}

/** The voters that can answer a leader, itself included. `counter` is the server whose list of voters applies. */
export function reachedBy(world: World<ZooKeeper>, leader: ProcessId, counter = leader): readonly ProcessId[] {
  return configOf(world, counter).voters.filter((id) => {
    const server = processOf(world, id);
    return id === leader || (server?.status === 'up' && leaderKnownTo(server) === leader && !isCut(world, id, leader));
  });
}

/** A single open write: the leader has sent it, it lacks one disk, or the leader has not heard of enough disks. Or several. */
export function pendingClaim(world: World<ZooKeeper>, isNewsOld: () => boolean): Claim | null {
  const { config, leader } = overviewOf(world);
  const [proposal, ...others] = leader?.role.outstanding ?? [];
  if (leader === null || proposal === undefined || !needsDisks(world)) return null;
  if (!isQuorum(config, reachedBy(world, leader.id))) return null;
  const { zxid } = proposal.txn;
  const name = nameIn(world, leader.id);
  if (others.length > 0)
    return factClaim('several', null, { name }, { about: about(leader.id), chapter: writeChapter(world, zxid) });
  if (config.groups !== null) return null;
  const need = quorumSize(config);
  const have = disksWith(world, zxid);
  const values = { zxid: shortZxid(zxid), name, need };
  if (have.length < need - 1) {
    // If the client asked the leader itself, the page has said this with the request.
    const wasSent = proposal.txn.origin?.server === leader.id;
    if (proposal.txn.origin === null || (wasSent && !isNewsOld())) return null;
    return factClaim(
      'proposed',
      leader.id,
      { ...values, wasSent },
      {
        chapter: writeChapter(world, zxid),
        about: about(leader.id),
        terms: [say('term.zxid')],
      },
    );
  }
  const isEnough = have.length >= need;
  return claimOf(isEnough ? 'unheard' : 'pending', null, isEnough ? values : { ...values, have: have.length }, {
    because: fact('because.unheard', values),
    chapter: writeChapter(world, zxid),
    about: about(...have),
    next: whyOpen(leader.id, zxid),
    terms: [say('term.zxid')],
  });
}

/** The voters that have a write of the leader on disk. After disks were lost, another write can have the same zxid. */
function disksWith(world: World<ZooKeeper>, zxid: Zxid, { voters } = overviewOf(world).config): readonly ProcessId[] {
  const { leader } = overviewOf(world);
  const own = leader === null ? undefined : findWrite(leader.context.stable.history, zxid);
  return voters.filter((id) => {
    const found = findWrite((processOf(world, id) as Server).disk.stable.history, zxid);
    return found !== undefined && (own === undefined || isSame(found, own));
  });
}

/** Whether the voters that lack a write are a quorum on the list of any server. */
const hasQuorumWithout = (world: World<ZooKeeper>, zxid: Zxid): boolean =>
  world.processes.some(({ id }) => {
    const config = configOf(world, id);
    const have = disksWith(world, zxid, config);
    return isQuorum(
      config,
      config.voters.filter((voter) => !have.includes(voter)),
    );
  });

/** A commit is news if the leader has nothing else to commit. */
export function commitClaim(world: World<ZooKeeper>, leader: ProcessId, text: string): Claim | null {
  const zxid = parseZxid(text);
  const context = contextOf(processOf(world, leader));
  if (context?.role?.type !== 'leader' || context.role.outstanding.length > 0 || zxid === null) return null;
  const txn = findWrite(context.stable.history, zxid);
  // An old leader can still find ACKs in its queue. That is no write of the new one.
  const chapter = overviewOf(world).leader?.id === leader ? writeChapter(world, zxid) : null;
  if (txn?.body.type === 'error')
    return factClaim('refused', null, { zxid: text, error: txn.body.error }, { chapter, about: about(leader) });
  if (allowsTwoQuorums(world) && hasQuorumWithout(world, zxid)) {
    const values = { zxid: text, name: nameIn(world, leader), list: listOf(world, leader) };
    return factClaim('ownQuorum', leader, values, { chapter, about: about(leader) });
  }
  const told = { ...safetyClaim(world, zxid), chapter };
  const isLate =
    told.kind === 'committed' && needsDisks(world) && !isQuorum(configOf(world, leader), reachedBy(world, leader));
  return isLate ? { ...told, because: surprisingFact('lateAcks', { name: nameIn(world, leader) }) } : told;
}

/** Whether a crash can undo a committed write. Without one of its rules, a leader commits before enough disks have it. */
function safetyClaim(world: World<ZooKeeper>, zxid: Zxid): Claim {
  const { rulesOff } = world.setup;
  const config = configIn(world);
  const have = disksWith(world, zxid);
  const values = { zxid: shortZxid(zxid) };
  const isSafe = isQuorum(config, have);
  const risk = isSafe ? (whyNotLasting(rulesOff) ?? newerEpochWithout(world, zxid)) : null;
  if (risk !== null) return claimOf('onlyCommitted', null, values, { because: risk, about: about(...config.voters) });
  const counted = { ...values, have: have.length, ...withoutObservers(config) };
  const told = claimOf(isSafe ? 'committed' : 'unsafe', null, isSafe ? values : counted, {
    because: isSafe ? whyCommitted(world, zxid) : (ruleOff(rulesOff) ?? say('because.unsafe')),
    ...(!isSafe && { zxid }),
    about: about(...config.voters),
    terms: [say('term.zxid'), ...(isSafe ? whatMayFail(world) : [])],
  });
  return isSafe ? statedAs('zookeeper.story.claim.onlyCommitted', told) : told;
}

/** Prepared or erased disks can leave a voter with a newer epoch and without this write. Its vote would beat all others. */
function newerEpochWithout(world: World<ZooKeeper>, zxid: Zxid): Sentence | null {
  const rival = world.processes.find(
    ({ id, disk: { stable } }) =>
      world.setup.config.voters.includes(id) && stable.currentEpoch > epochOf(zxid) && !hasWrite(stable.history, zxid),
  );
  return rival
    ? say('because.newerEpoch', { rival: nameIn(world, rival.id), epoch: rival.disk.stable.currentEpoch })
    : null;
}

/** News stays as it was, except that a write becomes safe once enough disks have it. */
export function retold(world: World<ZooKeeper>, claim: Claim): Claim {
  const { zxid } = claim;
  return zxid === undefined ? claim : { ...safetyClaim(world, zxid), chapter: claim.chapter };
}

/** Names the rule that the user has turned off, or says how many are off. */
export const ruleOff = (rulesOff: readonly RuleId[]): Sentence | null => {
  const [rule, ...others] = rulesOff;
  if (rule === undefined) return null;
  return others.length > 0 ? say('because.rulesOff', { count: rulesOff.length }) : say('because.ruleOff', { rule });
};

/** The first write of a new leader has its own chapter, because it completes the recovery. */
function writeChapter(world: World<ZooKeeper>, zxid: Zxid): Sentence | null {
  const { leader, config } = overviewOf(world);
  if (leader === null || isFirst(leader)) return null;
  return say(counterOf(zxid) > config.initialCounter + 1 ? 'chapter.moreWrites' : 'chapter.firstWrite');
}

/** The chapter of a request. Its leader proposes it at once, but another server must forward it first. */
export function requestChapter(world: World<ZooKeeper>, to: ProcessId): Sentence | null {
  const { leader } = overviewOf(world);
  if (leader === null || leaderKnownTo(processOf(world, to)) !== leader.id) return null;
  return writeChapter(world, (leader.role.lastProposed + (leader.id === to ? 0 : 1)) as Zxid);
}

function whyCommitted(world: World<ZooKeeper>, zxid: Zxid): Sentence {
  const { config, rulesOff } = world.setup;
  const { leader } = overviewOf(world);
  const slow = world.processes.find(
    (server) =>
      config.voters.includes(server.id) &&
      server.disk.slowness > 1 &&
      leaderKnownTo(server) === leader?.id &&
      (last(server.disk.stable.history)?.zxid ?? 0) < zxid,
  );
  if (slow !== undefined) return surprise('slowDisk', { name: nameIn(world, slow.id) });
  const far =
    leader && unawaitedFar(world, leader.id, config.voters, ({ disk }) => hasWrite(disk.stable.history, zxid));
  if (far !== null) return far;
  const values = { zxid: shortZxid(zxid) };
  if (config.groups !== null) return say('because.committedByGroups', values);
  // Without a rule, a leader can commit before it has the ACKs.
  return say(
    leader !== null && rulesOff.length === 0 && countsLog(world) ? 'because.committed' : 'because.inEveryQuorum',
    values,
  );
}
