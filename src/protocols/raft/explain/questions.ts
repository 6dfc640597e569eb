import type { Explainer, Finding, Question, Subject } from '../../../engine/contract/describe';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { Facts } from '../../../engine/kernel/protocol';
import type { Trace } from '../../../engine/kernel/trace';
import { at } from '../../../engine/kernel/vector';
import { type ClientRequest, nameIn, processOf, type World } from '../../../engine/kernel/world';
import { brief, counted, quoteRule } from '../../shared/answer';
import { isWrite } from '../model/commands';
import { mayCampaign } from '../model/election';
import { agreeAt, termAt } from '../model/log';
import { votersOf } from '../model/members';
import { holds } from '../model/rules';
import type { Raft } from '../model/state';
import { clientName } from '../model/state-machine';
import { grantsVote, winsElection } from '../model/written';
import { contextOf, isOpen, leaderOf, membersOf, stableOf, stateOf, wouldVote } from './cluster';
import { entryName } from './story/entry-name';
import { copyFirst } from './story/newcomer-claims';
import { whyEntryWaits, whyReadWaits } from './story/next-write';
import { areEnough, areLinked, committedIn, isUp, overviewOf, reachesMajority } from './story/overview';
import { amongVoters, findingOf } from './story/say';
import { rulingOf } from './story/session-claims';
import { oldEntry, tooFew, whyCutOff, whyMajority, whyVain } from './story/situation';
import { tallies } from './story/tallies';

/** The questions about a subject. Each one fits the current world, so no answer is empty. */
export const questions: Explainer<Raft>['questions'] = (trace, world, about) => {
  const ask = (kind: string, values: Facts = {}): readonly Question[] => [
    { kind, about, asked: { id: `raft.question.${kind}`, values } },
  ];
  switch (about.type) {
    case 'whole':
      return hasLeader(world) ? aboutOldEntry(trace, world) : ask('noLeader', { kind: leaderOf(world) ?? 'none' });
    case 'process': {
      const values = { name: nameIn(world, about.id) };
      const state = stateOf(processOf(world, about.id));
      if (state === 'candidate') return ask('notElected', values);
      return state === 'leader' ? [] : ask('notLeading', values).map((each) => ({ ...each, isOnlyFound: true }));
    }
    case 'request': {
      const request = at(world.requests, about.id);
      if (request?.outcome === null) {
        const write = uncommittedWrite(world, request);
        return write === null ? ask('noAnswer', { request: about.id + 1 }) : ask('writeWaits', write);
      }
      return request === undefined || refusalOf(trace, request) === null
        ? []
        : ask('notExecuted', { request: about.id + 1 });
    }
    case 'entry': {
      const server = processOf(world, about.process);
      const index = Number(about.key);
      if (server === undefined || index <= committedIn(overviewOf(world), stableOf(server).log)) return [];
      return ask('notCommitted', { index });
    }
    default:
      return [];
  }
};

/** An entry of an older term can wait although a majority has it. No client may be left to ask about it. */
function aboutOldEntry(trace: Trace<Raft>, world: World<Raft>): readonly Question[] {
  const { leader } = overviewOf(world);
  const index = oldEntry(world)?.says.values.position;
  return leader === null || index === undefined
    ? []
    : questions(trace, world, { type: 'entry', process: leader.id, key: String(index) });
}

/** The name of a write that a server has in its log, as long as nobody has committed it. */
function uncommittedWrite(world: World<Raft>, { id, target, request }: ClientRequest<Raft>): Facts | null {
  const context = contextOf(processOf(world, target));
  const taken = context?.waiting.find((each) => each.request === id);
  if (context?.role.type !== 'leader' || taken === undefined || !isWrite(request)) return null;
  return taken.index > committedIn(overviewOf(world), context.stable.log) ? entryName(request, taken.term) : null;
}

/** An old leader that reaches no majority only thinks that it leads. */
function hasLeader(world: World<Raft>): boolean {
  const { leader } = overviewOf(world);
  return leader !== null && reachesMajority(world, leader.id);
}

export const answer: Explainer<Raft>['answer'] = (trace, world, { about }) => brief(findings(trace, world, about));

const finding = (id: string, values: Facts = {}, holds: boolean | null = null): Finding =>
  findingOf({ id: `raft.${id}`, values }, holds);

function findings(trace: Trace<Raft>, world: World<Raft>, about: Subject): readonly Finding[] {
  switch (about.type) {
    case 'whole':
      return whyNoLeader(world);
    case 'process':
      return stateOf(processOf(world, about.id)) === 'candidate'
        ? whyNotElected(world, about.id)
        : whyNotLeading(world, about.id);
    case 'request': {
      const request = at(world.requests, about.id);
      const refusal = request === undefined ? null : refusalOf(trace, request);
      return request === undefined ? [] : (refusal ?? whyNoAnswer(world, request));
    }
    case 'entry':
      return whyNotCommitted(world, about.process, Number(about.key));
    default:
      return [];
  }
}

/** Why a server has answered a numbered command without executing it. Null if it has executed it. */
function refusalOf(trace: Trace<Raft>, { request, target, outcome }: ClientRequest<Raft>): readonly Finding[] | null {
  if (request.type !== 'numbered' || outcome?.type !== 'answered') return null;
  const effects = at(trace.steps, outcome.step)?.effects ?? [];
  const ruling = effects
    .map(rulingOf)
    .findLast((each) => each?.facts.client === clientName(request.client) && each.facts.number === request.number);
  if (!ruling || ruling.rule === 'command-executed') return null;
  const values = { ...ruling.facts, name: nameIn(trace, target) };
  return [finding(`because.${ruling.rule}`, values, false), finding(`rule.${ruling.rule}`)];
}

function whyNoLeader(world: World<Raft>): readonly Finding[] {
  const few = tooFew(world);
  if (few !== null) return [findingOf(few.says, false), ...(few.because ? [findingOf(few.because)] : [])];
  const asking = tallies(world).filter(({ slot }) => slot === null);
  const old = leaderOf(world);
  if (asking.length === 0 && old !== null) {
    const values = { name: nameIn(world, old) };
    // A cut may stop only the answers. Then the heartbeats still arrive, and no timeout ends.
    const isHeard = world.processes.every((each) =>
      each.id === old ? isUp(each) : !isUp(each) || (isOpen(world, old, each.id) && contextOf(each)?.leader === old),
    );
    return [
      finding('story.claim.cutOff', values, false),
      finding(isHeard ? 'answer.stillHeard' : 'story.because.opening', values),
    ];
  }
  return asking.length === 0
    ? [finding('answer.waiting'), finding('story.because.opening')]
    : [quoteRule(world, 'raft', 'one-vote-a-term'), ...asking.flatMap((tally) => counted(tally, world))];
}

function whyNotElected(world: World<Raft>, id: ProcessId): readonly Finding[] {
  const own = tallies(world).filter(({ slot, by }) => slot === null && by === id);
  return [
    finding('answer.needsVotes', {}, false),
    ...own.flatMap((tally) => counted(tally, world)),
    quoteRule(world, 'raft', 'one-vote-a-term'),
  ];
}

/** Why a server has not even asked for votes, or would get too few. */
function whyNotLeading(world: World<Raft>, id: ProcessId): readonly Finding[] {
  const server = processOf(world, id);
  const { leader } = overviewOf(world);
  const leads =
    leader !== null && hasLeader(world)
      ? finding('story.claim.leads', { name: nameIn(world, leader.id), term: leader.context.stable.term })
      : null;
  const context = contextOf(server);
  if (server === undefined || context === null)
    return [finding('answer.targetDown', {}, false), leads ?? finding('story.because.opening')];
  if (leads !== null) return [leads, finding('invariant.election-safety')];
  const vain = whyVain(world, id);
  const members = membersOf(world, id);
  const voters = votersOf(members);
  if (!mayCampaign(context)) return [finding('answer.noVote', {}, false), finding('answer.onlyVoters')];
  if (vain !== null) return [findingOf(vain), findingOf(whyMajority(world, members))];
  const reached = world.processes.filter((each) => voters.includes(each.id) && areLinked(world, id, each.id));
  const willing = reached
    .filter((voter) => wouldVote(world, { voter, candidate: server }, 'next'))
    .map((voter) => voter.id);
  // Only a real election shows what the user's own function answers.
  const isOwnRule = [grantsVote, winsElection].some(({ name }) => name === world.setup.code?.rule);
  if (isOwnRule || willing.length === reached.length || areEnough(members, willing))
    return [finding('answer.notAsked', {}, false), finding('story.because.opening')];
  const absent = voters.filter((voter) => !areLinked(world, id, voter)).map((voter) => nameIn(world, voter));
  return [
    finding(
      'answer.olderLog',
      { count: reached.length - willing.length, ...amongVoters(world.processes, voters) },
      false,
    ),
    finding(holds(world.setup.rulesOff, 'newer-log-wins') ? 'rule.newer-log-wins' : 'answers.preVoteCompares'),
    ...(absent.length > 0 ? [finding('answer.cannotAnswer', { names: absent }, false)] : []),
  ];
}

function whyNotCommitted(world: World<Raft>, process: ProcessId, index: number): readonly Finding[] {
  const { leader } = overviewOf(world);
  if (leader === null) return [finding('answer.leaderCommits'), ...whyNoLeader(world)];
  const server = processOf(world, process);
  const { log, term } = leader.context.stable;
  const own = server === undefined ? null : termAt(stableOf(server).log, index);
  const name = nameIn(world, leader.id);
  if (server === undefined || !agreeAt(stableOf(server).log, log, index))
    return [finding('answer.leaderLacks', { name }, false), quoteRule(world, 'raft', 'cuts-only-conflicts')];
  const copies = tallies(world).filter(({ slot }) => slot !== null);
  const isOld = own !== null && own < term && holds(world.setup.rulesOff, 'commits-own-term');
  const claim = finding(isOld ? 'rule.commits-own-term' : 'answer.tooFewCopies', {}, false);
  const reason = whyEntryWaits(world, leader.id) === null ? 'oldEntry' : 'noOp.oldEntry';
  const terms = isOld ? [finding(`story.because.${reason}`, { term: own, now: term })] : [];
  // The leader counts only for the first entry that is not committed.
  const before = copies.flatMap(({ slot, of }) =>
    (slot ?? index) + 1 < index && !isOld ? [finding('answer.waitsBehind', of.values)] : [],
  );
  return [claim, ...terms, ...before, ...copies.flatMap((tally) => counted(tally, world))];
}

function whyNoAnswer(world: World<Raft>, request: ClientRequest<Raft>): readonly Finding[] {
  const { id, target } = request;
  const server = processOf(world, target);
  const context = contextOf(server);
  if (server === undefined || context === null) return [finding('answer.targetDown')];
  const name = nameIn(world, server.id);
  const { leader } = overviewOf(world);
  if (context.reads.some((read) => read.request === id) && whyReadWaits(world, context.leader) !== null)
    return [finding('answer.readWaits', {}, false), finding('story.because.mustWait.own-commit')];
  if (context.role.type !== 'leader')
    return [
      finding('answer.notTheLeader', { name }, false),
      context.leader === null
        ? finding('story.because.knowsNoLeader')
        : finding('story.because.asksLeader', { leader: nameIn(world, context.leader) }),
    ];
  if (leader?.id !== server.id)
    return [
      ...(uncommittedWrite(world, request) === null ? [] : [finding('answer.staleLeader', { name }, false)]),
      finding('answer.notLeading', { name }),
      findingOf(whyCutOff(world, server.id)),
    ];
  const { newcomers } = context.role;
  if (newcomers?.request === id) {
    const { says, because } = copyFirst(world, newcomers.ids);
    return [says, because ?? says].map((sentence) => findingOf(sentence, false));
  }
  return context.reads.length > 0
    ? [finding('answer.confirming', { name }, false), quoteRule(world, 'raft', 'reads-confirm-leader')]
    : whyNotCommitted(world, server.id, context.commitIndex + 1);
}
