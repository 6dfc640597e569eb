import type { Ring } from '../../../../engine/contract/ring';
import { type Face, isToken, type Past } from '../../../../engine/contract/story';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { at } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type Running, type World } from '../../../../engine/kernel/world';
import { ringOf } from '../../../shared/ring';
import { finalizeWait } from '../../model/election/election';
import type { ZooKeeper } from '../../model/state';
import { initTime, syncTime } from '../../model/turn';
import { contextOf, isLeaving, leaderKnownTo, placeOf, type Server, voteOf } from '../ensemble';
import { hasOwnLists, listOf } from '../voter-lists';
import { isCut } from './overview';
import { place } from './place';
import { say } from './say';

type Milestones = Past<ZooKeeper>['milestones'];

/** A server that gathers votes has no ring: its timer only repeats its vote, and ends no wait. */
export function ring(server: Server): Ring | null {
  const context = contextOf(server);
  if (context === null || isLeaving(server)) return null;
  const { role } = context;
  if (role === null) return ringOf(server, 'finalize', say('ring.finalize'), finalizeWait);
  if (role.type === 'leader') return ringOf(server, 'quorumWait', say('ring.init'), initTime(context));
  return role.accepted
    ? ringOf(server, 'readTimeout', say('ring.sync'), syncTime(context))
    : ringOf(server, 'readTimeout', say('ring.init'), initTime(context));
}

/** If servers have their own lists of voters, a card says whom it counts. Only a vote for another server and a lost majority matter more. */
export function face(server: Running<ZooKeeper>, world: World<ZooKeeper>, milestones: Milestones): Face {
  const usual = usualFace(server, world, milestones);
  const backsAnother = placeOf(server).phase === 'election' && voteOf(server)?.leader !== server.id;
  if (!hasOwnLists(world) || backsAnother || place(server, world).role === 'stale') return usual;
  const list = listOf(world, server.id);
  return {
    ...usual,
    lines: [[say('face.counts', { list })], [{ id: 'story.plain', values: { text: list } }], ...(usual.lines ?? [])],
  };
}

function usualFace(server: Running<ZooKeeper>, world: World<ZooKeeper>, milestones: Milestones): Face {
  const { role, stance } = place(server, world);
  const { state, phase } = placeOf(server);
  const common: Face = {
    title: { id: 'story.plain', values: { text: state } },
    era: say('kept.epoch', { epoch: server.disk.stable.currentEpoch }),
  };
  if (isLeaving(server)) return common;
  if (role === 'leads') return { ...common, lines: [[say('face.pings')]] };
  if (role === 'stale') return { ...common, lines: [stance, [say('called.stale')]] };
  if (state === 'LEADING') return { ...common, look: 'elected', lines: [[say('face.needsQuorum')], stance] };
  const news = state === 'LOOKING' ? ofElection(server, milestones) : ofLeader(server, world);
  const vote = stance.find(isToken);
  const lines = [...news.map((sentence) => [sentence]), vote ? [say('face.votes'), vote] : stance];
  // A dead leader or a cut breaks the wire, but a paused leader does not.
  const leader = leaderKnownTo(server);
  const isListening = phase === 'broadcast' && leader !== null && processOf(world, leader)?.status === 'up';
  return { ...common, lines, ...(isListening && { wireLines: lines }) };
}

function ofLeader(server: Running<ZooKeeper>, world: World<ZooKeeper>): readonly Sentence[] {
  const role = contextOf(server)?.role;
  if (role?.type !== 'learner') return [];
  const leader = nameIn(world, role.leader);
  const status = processOf(world, role.leader)?.status;
  if (status === 'down') return [say('face.gone', { leader })];
  if (status !== 'up') return [say('face.silent', { leader })];
  if (isCut(world, server.id, role.leader)) return [say('face.cutOff', { leader })];
  const { phase } = placeOf(server);
  if (phase === 'broadcast')
    return [say('face.hears', { leader }), { id: 'story.plain', values: { text: `→${leader}` } }];
  return phase === 'discovery' ? [say('face.joins', { leader })] : [];
}

/** Until it counts the vote of another server, a card says why its election has begun. */
function ofElection(server: Running<ZooKeeper>, milestones: Milestones): readonly Sentence[] {
  if (server.timers.finalize !== undefined) return [say('face.finalizes')];
  const hasHeard = Object.keys(contextOf(server)?.election.received ?? {}).some((id) => Number(id) !== server.id);
  const reason = hasHeard ? null : departureOf(server, milestones);
  return reason !== null && namedDepartures.includes(reason) ? [say(`face.left.${reason}`)] : [];
}

const namedDepartures: readonly string[] = ['leaderGone', 'leaderSilent', 'leaderUnreachable', 'quorumLost'];

/** Why a server has left its role just before this election. The server itself has forgotten that. */
function departureOf(server: Server, milestones: Milestones): string | null {
  // After a start, the first election has round 1.
  if (contextOf(server)?.election.round === 1) return null;
  let elections = 0;
  for (let i = milestones.length - 1; i >= 0 && elections < 2; i--) {
    const reached = at(milestones, i);
    if (reached?.process !== server.id) continue;
    if (reached.milestone === 'electionStarted') elections++;
    if (reached.milestone === 'leaderLost' || reached.milestone === 'quorumLost') return String(reached.facts.reason);
  }
  return null;
}
