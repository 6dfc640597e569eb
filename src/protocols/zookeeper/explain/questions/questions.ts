import type { Explainer, Finding, Question, Subject } from '../../../../engine/contract/describe';
import { unreachable } from '../../../../engine/kernel/assert';
import type { ProcessId, RequestId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { at, last, slice } from '../../../../engine/kernel/vector';
import { type ClientRequest, isRunning, processOf, type Running, type World } from '../../../../engine/kernel/world';
import { brief } from '../../../shared/answer';
import { isRead } from '../../model/broadcast/requests';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { shortZxid, type Zxid } from '../../model/zxid';
import { contextOf, isLeaving, logOf, placeOf, type Server } from '../ensemble';
import { writeRequest } from '../request-text';
import { isCut, isKnownTo, overviewOf } from '../story/overview';
import { reachedBy } from '../story/write-claims';
import { gapOf, openProposals, whyBehind, whyNotCommitted } from './commit';
import { whyLooking, whyNoLeader, whyVote } from './election';
import { whyNotServing, whyNotUpToDate, whyStillLeads } from './establish';
import { whyFailed } from './failure';
import { asked, type Inquiry, inquiryInto, withNames } from './inquiry';
import { messageQuestions, whyCut, whyNotArrived, whySent } from './message';
import { whyDown, whyHere, whyLeaving, whyPaused, whyWins } from './place';
import { whyAnswered, whyNoAnswer, whyThisRead, whyUnknown } from './request';

/** At most this many learners get a question if the user has selected nothing. */
const mostLearners = 3;

/** The questions about a subject. Each one fits the current world, so no answer is empty. */
export const questions: Explainer<ZooKeeper>['questions'] = (_trace, world, about) =>
  questionsAbout(world, about).map((question) => ({ ...question, asked: withNames(world, question.asked) }));

function questionsAbout(world: World<ZooKeeper>, about: Subject): readonly Question[] {
  switch (about.type) {
    case 'whole':
      return wholeQuestions(world);
    case 'process':
      return processQuestions(world, about.id);
    case 'link':
      return linkQuestions(world, about.a, about.b);
    case 'message':
      return messageQuestions(world, about.id);
    case 'request':
      return requestQuestions(world, about.id);
    case 'entry':
      return entryQuestions(world, about.process, Number(about.key) as Zxid);
    default:
      return unreachable(about);
  }
}

export const answer: Explainer<ZooKeeper>['answer'] = (trace, world, question) =>
  brief(answerTo(inquiryInto(trace, world), question)).map((found) => ({
    ...found,
    sentence: withNames(world, found.sentence),
  }));

function answerTo(inquiry: Inquiry, { kind, about }: Question): readonly Finding[] {
  switch (about.type) {
    case 'whole':
      return whyNoLeader(inquiry);
    case 'process':
      return (ofProcess[kind] ?? nothing)(inquiry, about.id);
    case 'link':
      return whyCut(inquiry, about.a, about.b);
    case 'message':
      return kind === 'sent' ? whySent(inquiry, about.id) : whyNotArrived(inquiry, about.id);
    case 'request':
      return answerAboutRequest(inquiry, about.id);
    case 'entry':
      return whyNotCommitted(inquiry, about.process, Number(about.key) as Zxid);
    default:
      return unreachable(about);
  }
}

const nothing = (): readonly Finding[] => [];

const ofProcess: Readonly<Record<string, (inquiry: Inquiry, id: ProcessId) => readonly Finding[]>> = {
  down: whyDown,
  paused: whyPaused,
  here: whyHere,
  leaving: whyLeaving,
  looking: whyLooking,
  vote: whyVote,
  wins: whyWins,
  notServing: whyNotServing,
  notUpToDate: whyNotUpToDate,
  stillLeads: whyStillLeads,
  behind: whyBehind,
};

function processQuestions(world: World<ZooKeeper>, id: ProcessId): readonly Question[] {
  const server = processOf(world, id);
  if (server === undefined) return [];
  const ask = (kind: string, values = {}): Question => ({
    kind,
    about: { type: 'process', id },
    asked: asked(`ask.${kind}`, { name: id, ...values }),
  });
  if (!isRunning(server)) return [ask('down')];
  const { state } = placeOf(server);
  const here = ask('here', { state, leader: server.state.context.currentVote.leader });
  return [
    ...(server.status === 'paused' ? [ask('paused')] : []),
    ...roleQuestions(world, server, ask),
    ...newestOpenEntry(world, server),
    ...(isLeaving(server) ? [] : [{ ...here, isGeneral: true as const }]),
  ];
}

/** Questions about what a server has not done yet in its role. */
function roleQuestions(
  world: World<ZooKeeper>,
  server: Running<ZooKeeper>,
  ask: (kind: string, values?: Facts) => Question,
): readonly Question[] {
  const { context } = server.state;
  const place = placeOf(server);
  if (isLeaving(server)) return [ask('leaving')];
  if (place.state === 'LOOKING') {
    const { leader } = context.election.proposal;
    const looking = ask('looking', { isCandidate: leader === server.id });
    const wins = overviewOf(world).candidate === server.id ? [{ ...ask('wins'), isOnlyFound: true as const }] : [];
    return leader < 0 ? [looking] : [looking, ask('vote', { leader }), ...wins];
  }
  if (place.state === 'LEADING') {
    if (place.phase !== 'broadcast') return [ask('notServing')];
    // The leader itself might not know yet that it has lost its quorum.
    return isQuorum(context.config, reachedBy(world, server.id)) ? [] : [ask('stillLeads')];
  }
  const { leader } = context.currentVote;
  if (place.phase !== 'broadcast') return [ask('notUpToDate', { leader })];
  return gapOf({ world }, server.id) === null ? [] : [ask('behind', { leader })];
}

/** A question about the newest log entry, if this server does not know it to be committed. */
function newestOpenEntry(world: World<ZooKeeper>, server: Server): readonly Question[] {
  const newest = last(logOf(server));
  return contextOf(server) === null || newest === undefined ? [] : entryQuestions(world, server.id, newest.zxid);
}

function entryQuestions(world: World<ZooKeeper>, process: ProcessId, zxid: Zxid): readonly Question[] {
  const server = processOf(world, process);
  const context = contextOf(server);
  if (server === undefined) return [];
  const history = logOf(server);
  let position = history.length - 1;
  while (position >= 0 && at(history, position)?.zxid !== zxid) position--;
  const isKnown = position < 0 || isKnownTo(server, position, zxid, world);
  // While no leader serves, no server knows what is committed, so a question about one entry makes no sense.
  const isDecided = context === null || placeOf(server)?.phase === 'broadcast' || overviewOf(world).leader !== null;
  return isDecided && !isKnown ? [openEntry(process, zxid)] : [];
}

const openEntry = (process: ProcessId, zxid: Zxid): Question => ({
  kind: 'notCommitted',
  about: { type: 'entry', process, key: String(zxid) },
  asked: asked('ask.notCommitted', { name: process, zxid: shortZxid(zxid) }),
});

function linkQuestions(world: World<ZooKeeper>, a: ProcessId, b: ProcessId): readonly Question[] {
  if (!isCut(world, a, b)) return [];
  return [{ kind: 'cut', about: { type: 'link', a, b }, asked: asked('ask.cut', { a, b }) }];
}

type Asked = ClientRequest<ZooKeeper>;

function requestQuestions(world: World<ZooKeeper>, id: RequestId): readonly Question[] {
  const request = at(world.requests, id);
  if (request === undefined) return [];
  const kind = requestKind(request);
  const { outcome } = request;
  const values = {
    ...{ number: id + 1, name: request.target, request: writeRequest(request.request) },
    error: outcome?.type === 'answered' ? outcome.result.error : null,
  };
  return [{ kind, about: { type: 'request', id }, asked: asked(`ask.${kind}`, values) }];
}

function requestKind({ outcome, request }: Asked): 'noAnswer' | 'unknown' | 'failed' | 'thisRead' | 'answered' {
  if (outcome === null) return 'noAnswer';
  if (outcome.type === 'lost') return 'unknown';
  if (outcome.result.error !== null) return 'failed';
  return isRead(request) ? 'thisRead' : 'answered';
}

function answerAboutRequest(inquiry: Inquiry, id: RequestId): readonly Finding[] {
  const request = at(inquiry.world.requests, id);
  if (request === undefined) return [];
  const { outcome } = request;
  if (outcome === null) return whyNoAnswer(inquiry, request);
  if (outcome.type === 'lost') return whyUnknown(inquiry, request, outcome);
  if (outcome.result.error !== null) return whyFailed(inquiry, request, outcome);
  return isRead(request.request) ? whyThisRead(inquiry, request) : whyAnswered(inquiry, request, outcome);
}

/** The questions if the user has selected nothing: about leaders, open proposals, waiting clients and new learners. */
function wholeQuestions(world: World<ZooKeeper>): readonly Question[] {
  const { processes } = world;
  const leaders = processes.filter((server) => contextOf(server)?.role?.type === 'leader');
  const noLeader: Question = { kind: 'noLeader', about: { type: 'whole' }, asked: asked('ask.noLeader', {}) };
  const newest = openProposals(world).at(-1);
  const learners = processes.filter(isLearning).slice(0, mostLearners);
  return [
    ...(leaders.length === 0 ? [noLeader] : []),
    ...leaders.flatMap((server) => roleOf(world, server)),
    ...(newest === undefined ? [] : [openEntry(newest.leader.self, newest.proposal.txn.zxid)]),
    ...newestPending(world),
    ...learners.flatMap((server) => roleOf(world, server)),
  ];
}

const roleOf = (world: World<ZooKeeper>, { id }: Server): readonly Question[] =>
  processQuestions(world, id).filter(({ kind }) => kind !== 'here' && kind !== 'notCommitted' && kind !== 'down');

function isLearning(server: Server): boolean {
  return contextOf(server)?.role?.type === 'learner' && placeOf(server)?.phase !== 'broadcast';
}

function newestPending(world: World<ZooKeeper>): readonly Question[] {
  const request = [...slice(world.requests)].findLast(({ outcome }) => outcome === null);
  return request === undefined ? [] : requestQuestions(world, request.id);
}
