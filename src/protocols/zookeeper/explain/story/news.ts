import type { Past } from '../../../../engine/contract/story';
import type { ProcessId, StepIndex } from '../../../../engine/kernel/ids';
import type { Effect } from '../../../../engine/kernel/protocol';
import { worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Step } from '../../../../engine/kernel/trace';
import { at, last, toArray } from '../../../../engine/kernel/vector';
import { hasCutLink, isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { about, ifDies } from '../../../shared/story';
import { isQuorum, quorumSize } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { contextOf, isLeaving, leaderKnownTo, logOf, type Server, voteOf } from '../ensemble';
import { canDiverge, configOf, listOf } from '../voter-lists';
import { isLogCopied, restingOn } from './basis';
import { seeking } from './chapter';
import { sharedLength } from './committed';
import { best, hasCounted, votersUp } from './election-claims';
import { fateOfWrites } from './fate';
import { faults } from './faults';
import { inheritedWrite } from './inherited-write';
import { hasKeptWrite } from './kept-write';
import type { Claim } from './kinds';
import { lostRequestsClaim } from './lost-requests';
import { overtakenBy } from './overtaken';
import { isFirst, overviewOf } from './overview';
import { rejoiningWith } from './rejoining';
import { answerClaim } from './request-claims';
import { claimOf, fact, factClaim, say, surprise, surprisingFact } from './say';
import { foundLeaderLate, isLate, logAt } from './sync-claims';
import { requestLabel } from './tokens';
import { canCommit, commitClaim, commitsAlone, reachedBy, remedy } from './write-claims';

/** An event that is worth a claim. */
interface News {
  readonly claim: Claim;
  readonly step: StepIndex;
}

/** The claim about a step, if it has one. The world is the one after the step. */
export type Teller = (past: Past<ZooKeeper>, step: Step<ZooKeeper>, world: World<ZooKeeper>) => Claim | null;
export type NewsFinder = (past: Past<ZooKeeper>) => News | null;

/** Finds the latest event. Its claim describes the world right after it, so it stays the same until the next event. */
export const newsWith = (actClaim: Teller): NewsFinder =>
  newsFinder(
    new Set(['reach', 'reply', 'abandon', 'exit', 'votes-quorum', 'learner-silent', 'disk-before-vote']),
    (past, step, world) => {
      const told = (step.occurrence.type === 'act' ? actClaim : eventClaim)(past, step, world);
      // If no majority is left, the reason may have to say who waits for whom. So it cannot be the one that tells a loss.
      const lost = told !== null && faults.waitIn(world) !== null ? lostRequestsClaim(step, world) : null;
      return told && lost ? { ...lost, chapter: told.chapter } : told;
    },
  );

/** Finds the latest step that `tell` has a claim for. It asks only about acts, and steps with one of these effects or rules. */
export function newsFinder(notable: ReadonlySet<string>, tell: Teller): NewsFinder {
  const latest = new WeakMap<Step<ZooKeeper>, News | null>();
  const isNotable = ({ occurrence, effects }: Step<ZooKeeper>): boolean =>
    occurrence.type === 'act' ||
    effects.some((effect) => notable.has(effect.type === 'because' ? effect.rule : effect.type));
  return (past) => {
    const { steps, head } = past;
    const passed: Step<ZooKeeper>[] = [];
    let found: News | null | undefined;
    for (let index = steps.length - 1; index >= 0 && found === undefined; index--) {
      const step = at(steps, index) as Step<ZooKeeper>;
      found = latest.get(step);
      if (found !== undefined) break;
      passed.push(step);
      if (!isNotable(step)) continue;
      const claim = tell(past, step, index < steps.length - 1 ? worldAt(past, index) : head.world);
      if (claim !== null) found = { claim, step: step.index };
    }
    for (const step of passed) latest.set(step, found ?? null);
    return found ?? null;
  };
}

function eventClaim(past: Past<ZooKeeper>, step: Step<ZooKeeper>, world: World<ZooKeeper>): Claim | null {
  const { occurrence, effects } = step;
  if (occurrence.type === 'act') return null;
  for (const effect of effects) {
    const found = effectClaim({ past, step, world, actor: occurrence.process }, effect);
    if (found !== null) return found;
  }
  return null;
}

interface Event {
  readonly past: Past<ZooKeeper>;
  readonly step: Step<ZooKeeper>;
  /** The world after the step. */
  readonly world: World<ZooKeeper>;
  readonly actor: ProcessId;
}

function effectClaim(event: Event, effect: Effect<ZooKeeper>): Claim | null {
  const { world, actor } = event;
  const values = { name: nameIn(world, actor) };
  switch (effect.type) {
    case 'because':
      return decisionClaim(event, effect);
    case 'reply':
    case 'abandon':
      return answerClaim(world, actor, event.step.effects);
    case 'exit':
      return factClaim('exits', actor, values, { about: about(actor) });
    case 'reach':
      break;
    default:
      return null;
  }
  const { facts } = effect;
  switch (effect.milestone) {
    case 'epochEstablished':
      return promised(event, Number(facts.epoch));
    case 'serving':
      return twoQuorums(event) ?? serving(event);
    case 'committed':
      return commitClaim(world, actor, String(facts.zxid));
    case 'leaderElected':
      return regained(event);
    case 'upToDate':
      return joined(event);
    default:
      return null;
  }
}

/** A departure is news when the server decides on it. Its milestone can come much later, once the disk has finished. */
function decisionClaim(
  event: Event,
  { rule, facts }: Extract<Effect<ZooKeeper>, { readonly type: 'because' }>,
): Claim | null {
  switch (rule) {
    case 'learner-silent':
      return disconnects(event, Number(facts.learner) as ProcessId);
    case 'best-history':
      return fetched(event, Number(facts.from) as ProcessId);
    case 'votes-quorum':
      return counted(event);
    case 'quorum-lost':
    case 'counter-exhausted':
      return stepsDown(event, String(facts.reason));
    case 'leader-lost':
      return leaderLost(event, Number(facts.leader) as ProcessId, String(facts.reason));
    default:
      return null;
  }
}

function leaderLost(event: Event, leader: ProcessId, reason: string): Claim | null {
  const { world, actor } = event;
  if (reason === 'leaderGone') return noticed(event, leader);
  if (reason === 'leaderSilent') return silent(event, leader);
  // This ends the claim that it tries to reach a dead leader. Otherwise the page would repeat older news.
  if (!canCommit(world) || isRunning(processOf(world, leader)) || isLeaving(processOf(world, actor))) return null;
  const values = { name: nameIn(world, actor), leader: nameIn(world, leader) };
  return claimOf('givesUp', actor, values, { because: fact('because.silent'), about: about(actor, leader) });
}

function fetched({ past, step, world, actor }: Event, from: ProcessId): Claim {
  const values = { name: nameIn(world, actor), from: nameIn(world, from) };
  const before = logAt(worldAt(past, step.index - 1), actor);
  const dropped = toArray(before, sharedLength(before, logAt(world, actor))).map(({ zxid }) => shortZxid(zxid));
  const [first, zxid] = [dropped[0], dropped.at(-1)];
  return factClaim('fetched', actor, values, {
    ...(first &&
      zxid && { because: surprisingFact('fetchedWithout', { ...values, first, zxid, count: dropped.length }) }),
    isKey: true,
    chapter: say('chapter.newEpoch'),
    about: about(actor, from),
  });
}

function stepsDown(event: Event, reason: string): Claim {
  const values = { name: nameIn(event.world, event.actor) };
  return claimOf('stepsDown', event.actor, values, {
    because: whyLeft(event, reason),
    about: about(event.actor),
    chapter: say('chapter.stepsDown', values),
  });
}

function whyLeft(event: Event, reason: string): Sentence {
  if (!hasClient(event))
    return reason === 'quorumLost' ? fact('because.left.quorumLost') : surprisingFact(`left.${reason}`);
  const name = nameIn(event.world, event.actor);
  return reason === 'quorumLost' ? surprisingFact('left.withClient') : surprisingFact('lostClient', { name });
}

/** Whether a client waited at the server, and gets no answer. */
const hasClient = ({ step }: Pick<Event, 'step'>): boolean => step.effects.some(({ type }) => type === 'abandon');

/** Only the first server that counts enough votes is news. It decides nothing if an observer has counted them, or if too few servers are left. */
function counted({ past, step, world, actor }: Event): Claim | null {
  const leader = voteOf(processOf(world, actor))?.leader;
  const { candidate, config, electors } = overviewOf(world);
  const isKnown = electors.some(
    (id) => id !== actor && voteOf(processOf(world, id))?.leader === leader && hasCounted(world, id),
  );
  const isDecisive = config.voters.includes(actor) && isQuorum(config, votersUp(world));
  if (
    leader === undefined ||
    !isDecisive ||
    isKnown ||
    candidate !== leader ||
    leaderKnownTo(processOf(world, leader)) !== null
  )
    return null;
  const values = {
    name: nameIn(world, actor),
    leader: nameIn(world, leader),
    who: leader === actor ? 'self' : 'other',
  };
  const told = factClaim('counted', actor, values, {
    chapter: say('chapter.whoLeads'),
    about: about(actor, leader),
    candidate: leader,
  });
  // If two votes are enough, the first server that changes its vote counts them. So no earlier claim has said why this one wins.
  const compared =
    quorumSize(config) === 2 && leader !== actor
      ? best(world, electors, leader, overtakenBy(past, leader, step.index))
      : null;
  return compared === null
    ? told
    : { ...compared, kind: 'counted', actor, says: told.says, about: told.about, candidate: leader };
}

function promised({ world, actor }: Event, epoch: number): Claim | null {
  const { leads } = overviewOf(world);
  const lead = leads.find(({ id }) => id === actor);
  // Without one of its rules, a leader serves at once. Then that is the news.
  if (lead === undefined || lead.serves) return null;
  // The first promise matters only if a server can break it.
  if (isFirst(lead) && !world.setup.rulesOff.includes('epoch-promise')) return null;
  const old = leads.find(({ isStale }) => isStale);
  const values = { epoch };
  return claimOf('promised', null, values, {
    because:
      old && !commitsAlone(world)
        ? surprise('oldLeader', { name: nameIn(world, old.id) })
        : restingOn(['epoch-promise', 'accepted-epoch-on-disk'], world.setup, say('because.promised', values)),
    chapter: say('chapter.newEpoch'),
    about: about(...lead.role.epochAcks),
    terms: [say('term.epoch')],
  });
}

function twoQuorums({ world, actor }: Event): Claim | null {
  const able = overviewOf(world).leads.filter(
    ({ id, serves, isStale }) => serves && !isStale && isQuorum(configOf(world, id), reachedBy(world, id)),
  );
  const rival = able.find(({ id }) => canDiverge(world, id, actor));
  if (rival === undefined || able.length < 2) return null;
  const values = {
    name: nameIn(world, actor),
    list: listOf(world, actor),
    rival: nameIn(world, rival.id),
    theirs: listOf(world, rival.id),
  };
  return factClaim('twoQuorums', null, values, {
    chapter: say('chapter.twoQuorums'),
    isKey: true,
    about: about(actor, rival.id),
  });
}

/** The disk of a new leader can be so slow that the others have elected another server since. */
function serving({ past, step, world, actor }: Event): Claim | null {
  const { leader } = overviewOf(world);
  if (leader === null) return null;
  const { id, role } = leader;
  const name = nameIn(world, id);
  const isLate = id !== actor;
  const first = !isLate && isFirst(leader);
  const isCopied = isLogCopied(world.setup.rulesOff) && !hasKeptWrite(past, id);
  const fate = first || isLate || !isCopied ? null : fateOfWrites(past, step.index, leader);
  const copied = inheritedWrite(past, step.index, leader) ?? fact('because.serves');
  const because = first ? fact('because.orders') : isCopied ? copied : surprise('trustsLog');
  return (fate?.kind === 'survives' ? factClaim : claimOf)(
    fate?.kind ?? 'serves',
    id,
    fate?.values ?? { name, epoch: role.epoch },
    {
      isKey: fate !== null,
      ...(fate === null && { because: isLate ? surprise('oldLeader', { name: nameIn(world, actor) }) : because }),
      chapter: isLate ? null : { ...say('chapter.serves', { name }), ...(!first && { sharesNotes: true }) },
      about: about(id),
      // A lost write stays on the other side of a cut until the network heals.
      next: fate !== null && hasCutLink(world) ? remedy(world) : ifDies(world, id),
      terms: [say('term.epoch'), say('term.disk')],
    },
  );
}

/** A serving leader gives up a learner that does not answer. */
function disconnects({ world, actor }: Event, learner: ProcessId): Claim | null {
  const { config, leader } = overviewOf(world);
  if (leader?.id !== actor) return null;
  // The same step can also give up other learners.
  const others = reachedBy(world, actor).filter((id) => id === actor || leader.role.learners[id] !== undefined);
  if (!isQuorum(config, others)) return null;
  const values = { name: nameIn(world, actor), learner: nameIn(world, learner) };
  return factClaim('disconnects', actor, values, { about: about(actor, learner) });
}

/** The first server that finds out that its leader is down. If a client waits there, its request is more important. */
function noticed({ step, world, actor }: Event, leader: ProcessId): Claim | null {
  const { config, electors } = overviewOf(world);
  // A server that waits for its disk has noticed too, although it does not vote yet.
  const aware = config.voters.filter((id) => electors.includes(id) || isLeaving(processOf(world, id)));
  if (hasClient({ step }) || String(aware) !== String(actor) || isRunning(processOf(world, leader))) return null;
  // The page says that too few servers are up. That must remain the last sentence.
  if (!isQuorum(config, votersUp(world))) return null;
  const values = { name: nameIn(world, actor), leader: nameIn(world, leader) };
  return factClaim('noticed', actor, values, {
    ...(isLeaving(processOf(world, actor)) && { because: surprisingFact('looksLater') }),
    about: about(actor, leader),
    chapter: seeking(world, actor, leader),
  });
}

/** A server misses the heartbeats of its leader. Only the first one is news, and the first after an act or a join. */
function silent({ past, step, world, actor }: Event, leader: ProcessId): Claim | null {
  const act = toArray(past.interventions).findLast((each) => each.step < step.index)?.step ?? 0;
  for (let i = past.milestones.length - 1; i >= 0; i--) {
    const earlier = at(past.milestones, i);
    if (earlier === undefined || earlier.step >= step.index) continue;
    if (['serving', 'upToDate'].includes(earlier.milestone) || earlier.step < act) break;
    if (earlier.milestone === 'leaderLost' && earlier.facts.leader === leader) return null;
  }
  // Name the write, because the reader may have just sent another one elsewhere.
  const lost = step.effects.find((effect) => effect.type === 'abandon');
  const request = lost && at(world.requests, lost.request)?.request;
  const values = { name: nameIn(world, actor), leader: nameIn(world, leader) };
  return factClaim('silent', actor, values, {
    ...(isLeaving(processOf(world, actor)) && { because: surprisingFact('looksLater') }),
    ...(request && { because: surprisingFact('lostWrite', { request: requestLabel(request, 16) }) }),
    chapter: seeking(world, actor, leader),
    about: about(actor, leader),
  });
}

/** A leader that could not commit has been chosen by enough servers again. They have yet to connect. */
function regained({ past, step, world, actor }: Event): Claim | null {
  const { leader } = overviewOf(world);
  if (leader === null || !canCommit(world) || canCommit(worldAt(past, step.index - 1))) return null;
  return claimOf('regained', null, { name: nameIn(world, leader.id) }, { about: about(leader.id, actor) });
}

/** A server has joined a leader that already served. */
function joined({ past, step, world, actor }: Event): Claim | null {
  const server = processOf(world, actor);
  const leader = leaderKnownTo(server);
  const context = contextOf(server);
  // The last message of a leader can arrive after its end.
  const lead = overviewOf(world).leads.find(({ id, serves }) => id === leader && serves);
  if (leader === null || lead === undefined || context === null || !isLate(past, lead, actor, step.index)) return null;
  // A follower serves as soon as its disk has the history of the synchronization. The leader can have sent more since.
  const [own = 0, theirs = 0] = [context.durable.history, logOf(processOf(world, leader) as Server)].map(
    (history) => last(history)?.zxid,
  );
  const log = own === theirs ? 'same' : own < theirs ? 'behind' : 'ahead';
  const values = { name: nameIn(world, actor), leader: nameIn(world, leader), log };
  const kind = context.isObserver ? 'observes' : 'follows';
  const because = context.isObserver
    ? 'observes'
    : actor > leader && foundLeaderLate(past, actor, step.index)
      ? 'notVotedOut'
      : 'follows';
  const isUnlisted = !context.isObserver && processOf(world, leader)?.disk.voters?.includes(actor) === false;
  const isUsual = context.isObserver || (!isUnlisted && because === 'follows' && log !== 'behind');
  return claimOf(kind, actor, values, {
    because: isUsual ? fact(`because.${because}`, values) : surprisingFact(isUnlisted ? 'unlisted' : because, values),
    about: about(actor, leader),
    rejoining: rejoiningWith(past, world, { leader, learner: actor }),
  });
}
