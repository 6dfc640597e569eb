import type { Explainer, Finding, Question, Subject } from '../../../engine/contract/describe';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { Facts } from '../../../engine/kernel/protocol';
import type { Step, Trace } from '../../../engine/kernel/trace';
import { at, toArray } from '../../../engine/kernel/vector';
import { type ClientRequest, nameIn, processOf, type World } from '../../../engine/kernel/world';
import { brief } from '../../shared/answer';
import { explainer as ensemble } from '../../zookeeper/explain/explainer';
import type { ZooKeeper } from '../../zookeeper/model/state';
import { shortZxid } from '../../zookeeper/model/zxid';
import { isWrite, watchKinds } from '../model/calls';
import { hasEnded, isConnected } from '../model/client/state';
import { watchedPaths } from '../model/client/watches';
import { obeys } from '../model/rules';
import { clientOf, clientsIn, serverOf, serversIn, withServersOnly } from '../model/servers-only';
import type { Service } from '../model/state';
import { askedBy } from './call-text';
import { areLinked, lastKnown, milestonesOf, serves, sessionOf, shortPath, tellerIn } from './overview';
import { portrait } from './portrait';
import { failure, recipeIn, say, secondsOf, shown } from './story/say';

const finding = (id: string, values: Facts = {}): Finding => ({
  sentence: say(id, values),
  holds: null,
  count: null,
  step: null,
});
const rule = (id: string): Finding => ({ ...finding(''), sentence: { id: `zookeeper.rule.${id}`, values: {} } });

/** Answers "Why?" about clients, their sessions and their requests. */
export const explainer: Explainer<Service> = {
  otherwise(trace, step, rule, facts) {
    const { id, values } = ensemble.otherwise(withServersOnly(trace), step as unknown as Step<ZooKeeper>, rule, facts);
    return { id, values: { ...values, ...portrait.readable(facts, trace) } };
  },
  questions: questionsAbout,
  answer(trace, world, question) {
    const { kind, about } = question;
    if (kind === 'noLeader') return ensemble.answer(withServersOnly(trace), serversIn(world), question);
    const request = about.type === 'request' ? at(world.requests, about.id) : undefined;
    if (request !== undefined) return aboutRequest(world, request);
    return about.type === 'process' ? brief(answers[kind]?.(trace, world, about.id) ?? []) : [];
  },
};

const noLeader: Question = {
  kind: 'noLeader',
  about: { type: 'whole' },
  asked: { id: 'zookeeper.question.ask.noLeader', values: {} },
};

function questionsAbout(trace: Trace<Service>, world: World<Service>, about: Subject): readonly Question[] {
  if (about.type === 'whole')
    return clientsIn(world)
      .flatMap(({ id }) => questionsAbout(trace, world, { type: 'process', id }))
      .map((each): Question => (each.kind === 'lifetime' ? { ...each, isGeneral: true } : each))
      .concat(world.processes.some((each) => serverOf(each)?.role?.type === 'leader' || serves(each)) ? [] : noLeader);
  if (about.type === 'request')
    return [{ kind: 'request', about, asked: say('question.request', { number: about.id + 1 }) }];
  if (about.type !== 'process') return [];
  const process = processOf(world, about.id);
  const [client, server] = [clientOf(process), serverOf(process)];
  const { state } = sessionOf(world, process);
  const [holds, watch] = [client?.program?.holds, watchOf(trace, world, about.id)];
  const kinds = {
    expired: state === 'expired',
    believes: state === 'expired' && holds != null,
    holds: state !== 'expired' && holds != null,
    waits: client?.program?.shows?.key === 'waits' && !hasEnded(client),
    disconnected: client !== null && !isConnected(client) && !hasEnded(client),
    noEvent: watch !== null && state !== 'expired',
    lifetime: state === 'open' || state === 'frozen',
    notServing: server !== null && !serves(process),
    behind: server !== null && serves(process) && server.applied < (tellerIn(world)?.applied ?? 0),
  };
  const name = nameIn(world, about.id);
  const pathFor = (kind: string): string => shortPath((kind === 'holds' ? holds?.name : watch?.path) ?? '');
  return Object.entries(kinds).flatMap(([kind, fits]) =>
    fits ? { kind, about, asked: say(`question.${kind}`, { name, path: pathFor(kind) }) } : [],
  );
}

type Answer = (trace: Trace<Service>, world: World<Service>, id: ProcessId) => readonly Finding[];

const answers: Readonly<Record<string, Answer>> = {
  expired(trace, world, id) {
    const client = lastKnown(processOf(world, id));
    const name = nameIn(world, id);
    const wasSilent = toArray(trace.milestones).some(
      ({ milestone, facts }) => milestone === 'sessionExpired' && facts.session === client?.session,
    );
    if (!wasSilent) return [finding('answer.noSession', { name }), rule('session-unknown')];
    return [
      ...[finding('answer.expired', { name }), rule('session-silent')],
      ...(obeys(world.setup, 'close-deletes-ephemerals') ? [rule('close-deletes-ephemerals')] : []),
      ...(client?.state === 'Expired' ? [] : [finding('answer.unaware', { name })]),
    ];
  },
  holds(_, world, id) {
    const { holds, name = '' } = clientOf(processOf(world, id))?.program ?? {};
    const kind = holds?.kind ?? 'lock';
    const values = { name: nameIn(world, id), path: shortPath(holds?.name ?? ''), kind, recipe: recipeIn(world, name) };
    return [finding(`claim.holds.${kind}`, values), finding('because.holds', values), finding('answer.keeps')];
  },
  noEvent(trace, world, id) {
    const client = clientOf(processOf(world, id));
    const kind = watchOf(trace, world, id)?.kind;
    const values = { name: nameIn(world, id) };
    if (kind === 'used') return [finding('answer.used', values), finding('because.missed')];
    const gap = kind === 'exists' ? 'noTrace' : kind === 'persistent' || kind === 'recursive' ? 'lasting' : null;
    const away = gap === null ? rule('watch-missed-change') : finding(`answer.${gap}`);
    if (client !== null && !isConnected(client)) return [finding('answer.away', values), away];
    const hasMoved = milestonesOf(trace, id, 'connected').some(
      ({ at, facts }) => at <= world.now && facts.kind === 'again',
    );
    if (hasMoved && !obeys(world.setup, 'watches-set-again'))
      return [finding('answer.watching', values), finding('answer.forgotten')];
    return [
      finding('answer.watching', values),
      finding('answer.unchanged'),
      ...(hasMoved && gap !== null ? [away] : []),
    ];
  },
  believes: (_, world, id) => [
    finding('answer.unaware', { name: nameIn(world, id) }),
    rule('session-unknown'),
    finding('answer.fence'),
  ],
  waits(_, world, id) {
    const { shows, name: recipe = '' } = clientOf(processOf(world, id))?.program ?? {};
    const values = {
      name: nameIn(world, id),
      value: shows ? shown(shows).value : '',
      recipe: recipeIn(world, recipe),
    };
    return [
      finding('claim.shows.waits', values),
      finding('because.shows.waits', values),
      ...(values.recipe === 'own' ? [] : [finding('answer.wakes')]),
    ];
  },
  disconnected(_, world, id) {
    const client = clientOf(processOf(world, id));
    const reasons = (client?.hosts ?? []).map((host) => {
      const process = processOf(world, host);
      const isBehind = (serverOf(process)?.lastProcessed ?? 0) < (client?.lastZxid ?? 0);
      const why =
        process?.status !== 'up'
          ? 'down'
          : !areLinked(world, id, host)
            ? 'cut'
            : !serves(process)
              ? 'looking'
              : isBehind && obeys(world.setup, 'refuses-newer-client')
                ? 'behind'
                : 'next';
      return finding(`answer.host.${why}`, { name: nameIn(world, host), count: 1 });
    });
    return [finding('answer.disconnected', { name: nameIn(world, id) }), ...reasons, rule('server-chosen')];
  },
  lifetime(_, world, id) {
    const session = sessionOf(world, processOf(world, id));
    const name = nameIn(world, id);
    if (session.state !== 'open') return [finding('answer.frozen', { name }), finding('answer.newLeader')];
    const { expiresAt, heardAt, timeout } = session.tracked;
    const now = world.now / 1000;
    return [
      finding('answer.lifetime', { name, seconds: secondsOf(Math.max(0, expiresAt - now)) }),
      finding('answer.heard', {
        server: nameIn(world, session.by),
        seconds: secondsOf(now - heardAt),
        timeout: secondsOf(timeout),
      }),
      finding('answer.bucket', { tick: secondsOf(world.setup.config.tickTime) }),
    ];
  },
  notServing: (_, world, id) => [
    finding('answer.notServing', { name: nameIn(world, id) }),
    finding('answer.needsLeader'),
  ],
  behind(_, world, id) {
    const [own, newest] = [serverOf(processOf(world, id)), tellerIn(world)].map((each) =>
      each ? shortZxid(each.lastProcessed) : '-',
    );
    return [
      finding('answer.behind', { name: nameIn(world, id), own: own ?? '', newest: newest ?? '' }),
      finding('answer.majority'),
      rule('sync-waits'),
    ];
  },
};

function aboutRequest(world: World<Service>, request: ClientRequest<Service>): readonly Finding[] {
  const { status, error } = portrait.outcome(request);
  const process = processOf(world, request.target);
  const client = clientOf(process);
  const { type, effect } = askedBy(request.request.words);
  const values = { name: nameIn(world, request.target) };
  const rules = { writes: 'call-forwarded', reads: 'call-answered', other: type === 'sync' ? 'sync-waits' : null };
  const way = rules[effect] === null ? finding('answer.alone') : rule(rules[effect]);
  if (status === 'pending') {
    const isBehindWrite = client?.pending.some((each) => each.request < request.id && isWrite(each.call));
    const own = process?.status === 'paused' ? 'Paused' : client !== null && !isConnected(client) ? 'Offline' : null;
    const why =
      own === null
        ? effect === 'reads' && isBehindWrite && obeys(world.setup, 'reads-wait-for-writes')
          ? rule('reads-wait-for-writes')
          : way
        : finding(`answer.pending${own}`);
    return [finding('answer.pending', values), why];
  }
  if (status === 'unknown')
    return [
      finding('answer.unknown'),
      effect === 'writes' ? finding('because.unknown', values) : finding('answer.harmless'),
    ];
  if (status !== 'ok') return [finding('answer.failed', values), { ...finding(''), sentence: failure(error ?? '') }];
  const isOwn = request.outcome?.type === 'answered' && request.outcome.result.zxid === null;
  const how = isOwn ? finding('answer.own', values) : effect === 'writes' ? finding('answer.committed') : way;
  return [finding('answer.ok', values), how];
}

/** The watch of a client that has not fired, or else the one that has fired last. */
function watchOf(trace: Trace<Service>, world: World<Service>, id: ProcessId) {
  const client = clientOf(processOf(world, id));
  if (client === null || hasEnded(client)) return null;
  const [set] = watchKinds.flatMap((kind) => watchedPaths(client, kind).map((path) => ({ kind, path })));
  if (set !== undefined || client.program !== null || client.jobs.length > 0) return set ?? null;
  const fired = milestonesOf(trace, id, 'notified').findLast(({ at, facts }) => at <= world.now && facts.path !== null);
  return String(fired?.facts.event).startsWith('Node') ? { kind: 'used', path: String(fired?.facts.path) } : null;
}
