import type { Finding } from '../../../../engine/contract/describe';
import type { Step } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import type { ClientRequest, Outcome } from '../../../../engine/kernel/world';
import { isRead } from '../../model/broadcast/requests';
import type { ZooKeeper } from '../../model/state';
import { parseZxid, shortZxid, type Zxid } from '../../model/zxid';
import { contextOf, logOf } from '../ensemble';
import { isCommitted } from '../story/overview';
import { downBy } from './acts';
import { whyNotCommitted } from './commit';
import {
  decides,
  finding,
  flightOf,
  general,
  hindrance,
  type Inquiry,
  lastStepOf,
  reasonOf,
  serverOf,
  stepThat,
  underWay,
} from './inquiry';

type Asked = ClientRequest<ZooKeeper>;

/** The transaction of a request, found in any server's log. */
function zxidOfRequest({ world }: Pick<Inquiry, 'world'>, { id, target }: Asked): Zxid | null {
  for (const server of world.processes) {
    for (const history of [logOf(server), server.disk.stable.history]) {
      for (const { origin, zxid } of slice(history)) {
        if (origin?.request === id && origin.server === target) return zxid;
      }
    }
  }
  return null;
}

/** Why a request has no answer yet: what it waits for now, and how it came there. */
export function whyNoAnswer(inquiry: Inquiry, request: Asked): readonly Finding[] {
  const { target } = request;
  const paused = serverOf(inquiry, target)?.status === 'paused' ? hindrance(inquiry, target, target) : null;
  if (paused !== null) return [paused, general('question.paused.keeps')];
  const zxid = zxidOfRequest(inquiry, request);
  if (zxid === null) return onItsWay(inquiry, request);
  const step = stepOfProposal(inquiry, request)?.index ?? null;
  const proposed = finding('request.proposed', { zxid: shortZxid(zxid) }, { holds: true, step });
  const [claim, reason, ...others] = whyNotCommitted(inquiry, target, zxid);
  return [claim, reason, proposed, ...others].filter((found) => found !== undefined);
}

export const stepOfProposal = (inquiry: Inquiry, { id, target }: Asked): Step<ZooKeeper> | null =>
  stepThat(inquiry, 'proposal', { request: id, server: target });

/** The request has no transaction yet: it is in flight to the leader, or the leader does not serve yet. */
function onItsWay(inquiry: Inquiry, request: Asked): readonly Finding[] {
  const { target, id } = request;
  const role = contextOf(serverOf(inquiry, target))?.role;
  const open = finding('request.notProposed', {}, { holds: false, step: request.step });
  if (isRead(request.request) || role?.type !== 'learner') return [open, general('rule.not-serving')];
  const { leader } = role;
  const going = flightOf(inquiry, target, leader, (each) => each.type === 'REQUEST' && each.origin.request === id);
  const last = going === null ? hindrance(inquiry, leader, target) : underWay(inquiry, going);
  return [open, forwarded(inquiry, request), ...(last === null ? [] : [last])];
}

/** Only a leader gives a write its place in the order. */
function forwarded(inquiry: Inquiry, { id, target }: Asked): Finding {
  const step = lastStepOf(inquiry, target, (each) => decides(each, 'forward-to-leader', { request: id }));
  const leader = step === null ? undefined : reasonOf(step, 'forward-to-leader')?.facts.leader;
  return step === null || leader === undefined
    ? general('rule.forward-to-leader')
    : finding('request.forwarded', { name: target, leader }, { holds: true, step: step.index });
}

type Answered = Extract<Outcome<ZooKeeper>, { readonly type: 'answered' }>;

/** How a write got its answer: when it was committed, and who did what for that. */
export function whyAnswered(inquiry: Inquiry, request: Asked, { result, step }: Answered): readonly Finding[] {
  const zxid = shortZxid(result.zxid);
  const committed = stepThat(inquiry, 'commit-quorum', { zxid });
  return [
    finding('request.committed', { zxid }, { holds: true, step: committed?.index ?? null }),
    general('rule.commit-quorum'),
    forwarded(inquiry, request),
    finding('request.applied', { name: request.target }, { holds: true, step }),
  ];
}

type Lost = Extract<Outcome<ZooKeeper>, { readonly type: 'lost' }>;

/** Why a client does not know the outcome: what broke its connection, and what happened to its write. */
export function whyUnknown(inquiry: Inquiry, request: Asked, { step }: Lost): readonly Finding[] {
  return [whatBroke(inquiry, request, step), ...fate(inquiry, request)];
}

function whatBroke(inquiry: Inquiry, { target, step: askedIn }: Asked, step: Lost['step']): Finding {
  const own = lastStepOf({ ...inquiry, upTo: step }, target, ({ index }) => index === step, step);
  if (own?.verdict === 'lost')
    return finding(
      'request.wasDown',
      { name: target },
      { holds: false, step: downBy(inquiry.trace, askedIn, target)?.step ?? null },
    );
  if (own?.occurrence.type === 'act' && own.occurrence.act.type !== 'request')
    return finding('request.killed', { name: target }, { holds: false, step });
  if (own !== null && reasonOf(own, 'not-serving') !== null)
    return finding('request.notServing', { name: target }, { holds: false, step });
  return finding('request.roleLeft', { name: target }, { holds: false, step });
}

/** What really happened to the write. */
function fate(inquiry: Inquiry, request: Asked): readonly Finding[] {
  if (isRead(request.request)) return [];
  const zxid = zxidOfRequest(inquiry, request);
  if (zxid === null) return [finding('request.fateNone', {}, { step: null })];
  const step = stepOfProposal(inquiry, request)?.index ?? null;
  const values = { zxid: shortZxid(zxid) };
  if (isCommitted(inquiry.world, zxid)) return [finding('request.fateCommitted', values, { step })];
  return [finding('request.fateOpen', values, { step }), ...whyNotCommitted(inquiry, request.target, zxid)];
}

/** Whether a read returned the newest data: a server answers alone, even if a newer write is committed. */
export function whyThisRead(inquiry: Inquiry, { target, outcome, request }: Asked): readonly Finding[] {
  if (outcome?.type !== 'answered' || !isRead(request)) return [];
  const { step, result } = outcome;
  const alone = finding('request.readHere', { name: target }, { holds: true, step });
  return [newerElsewhere(inquiry, step, result.zxid), alone];
}

/** The newest commit before a step, if it is newer than the state that the client read. */
function newerElsewhere({ trace }: Inquiry, before: number, seen: Zxid): Finding {
  let newest: Finding | null = null;
  for (const { milestone, facts, step, process } of slice(trace.milestones)) {
    if (step >= before) break;
    if (milestone !== 'committed' || typeof facts.zxid !== 'string' || !isNewer(facts.zxid, seen)) continue;
    newest = finding('request.newerThen', { zxid: facts.zxid, leader: process }, { holds: false, step });
  }
  return newest ?? finding('request.nothingNewer', {});
}

const isNewer = (text: string, than: Zxid): boolean => (parseZxid(text) ?? than) > than;
