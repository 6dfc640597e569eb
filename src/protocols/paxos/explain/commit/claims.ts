import { wordTerm } from '../../../../engine/contract/word-term';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { at, last, slice } from '../../../../engine/kernel/vector';
import { hasCutLink, isRunning, nameIn, processOf } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { provedIf, statedAs } from '../../../shared/proved';
import { about, claim, news } from '../../../shared/story';
import { sendersTo } from '../../../shared/upcoming';
import { isTwoPhase } from '../../model/commit/participant';
import type { Value } from '../../model/commit/state';
import { doMeet, needed } from '../../model/quorums';
import { inVain } from '../in-vain';
import type { Claim } from '../story/kinds';
import { brokenClaims, claimOf, delaysOf, fact, factClaim, latestClaim, type Milestone, say } from '../story/parts';
import { whyAgain } from '../story/why-again';
import { foundVotes } from './found-votes';
import { acceptorsLeft, type CommitPast, isInDoubt, isTrying, outcomeIn, stableOf } from './group';
import { writeRequest } from './request-words';

export function claims(past: CommitPast): readonly Claim[] {
  const latest = latestClaim(
    past,
    (reached) => inVain(past, reached) ?? tell(past, reached),
    (act) => tellAct(past, act),
    writeRequest,
  );
  return [...brokenClaims(past), latest ?? opening(past)];
}

const variant = (past: CommitPast): string =>
  isTwoPhase(past.setup) ? 'twoPhase' : past.setup.config.direct ? 'direct' : 'paxos';

/** To how many acceptors a participant sends its vote. */
const routeOf = ({ setup: { config } }: CommitPast): Facts => ({
  ...{ voteTo: config.voteTo, need: needed(config.quorums, config.acceptors, 'accept') },
});

/** The values for a list of names. English joins two names with "and", and counts more than two. */
const listOf = (past: CommitPast, ids: readonly ProcessId[]): Facts => {
  const [who1 = '', who2 = ''] = ids.map((id) => nameIn(past, id));
  return { count: ids.length, who1, who2 };
};

const opening = (past: CommitPast): Claim => {
  const { participants } = past.setup.config;
  return claim('waitFor', say('claim.waitFor', { count: participants.length }), news, {
    ...{ because: say('because.waitFor', { kind: variant(past) }), chapter: say('chapter.transaction') },
    ...{ about: about(...participants), terms: [say('term.commitRoles', { kind: variant(past) })] },
  });
};

const decisionIn = ({ decision }: Facts): 'commit' | 'abort' => (decision === 'commit' ? 'commit' : 'abort');

const earlier = (past: CommitPast, { step }: Milestone, isSame: (each: Milestone) => boolean): boolean =>
  [...slice(past.milestones)].some((each) => each.step < step && isSame(each));

function tell(past: CommitPast, reached: Milestone): Claim | null {
  const { process, milestone, facts, step } = reached;
  const values = { ...facts, name: nameIn(past, process), kind: variant(past) };
  const { world } = past.head;
  const isRepeated = (): boolean => earlier(past, reached, (each) => each.milestone === milestone);
  switch (milestone) {
    case 'requested':
      return past.setup.config.participants.length === 1 || isRepeated()
        ? null
        : factClaim('requested', process, { ...values, ...routeOf(past) }, { chapter: say('chapter.votes') });
    case 'voted': {
      if (facts.value === 'aborted') return claimOf('saidNo', process, values);
      // The outcome can come before the disk has the vote.
      const member = processOf(world, process);
      if (member === undefined || !isInDoubt(member)) return null;
      return claimOf('saidYes', process, values, {
        ...(isRepeated() || !(isTwoPhase(past.setup) || acceptorsLeft(world).canFinish) ? { because: null } : {}),
      });
    }
    case 'accepted': {
      // Without the rule accepted-on-disk, a leader can know the outcome before the disks have it.
      const isKnown = earlier(past, reached, (each) => each.facts.decision === 'commit');
      return outcomeIn(past).step === step && !isKnown ? fixed(past, process) : null;
    }
    case 'asked': {
      // They ask again and again, but that is no news.
      const isSame = (each: Milestone) => each.milestone === milestone && each.facts.to === facts.to;
      if (earlier(past, reached, isSame)) return null;
      const to = nameIn(past, facts.to as ProcessId);
      const waiting = past.setup.config.participants.filter((id) => isWaiting(world, id));
      if (isTwoPhase(past.setup) && !isRunning(processOf(world, facts.to as ProcessId)) && waiting.length > 0)
        return claimOf(
          'stillBlocked',
          process,
          { ...listOf(past, waiting), to },
          { actor: waiting[0] ?? null, about: about(...waiting) },
        );
      const hope = !acceptorsLeft(world).canFinish ? 'tooFew' : hasCutLink(world) ? 'cut' : 'paxos';
      const kind = isTwoPhase(past.setup) ? 'twoPhase' : hope;
      const asks = { ...values, to, kind };
      const more =
        kind === 'tooFew' || kind === 'twoPhase' ? { because: unusual(fact('because.asksToFinish', asks)) } : {};
      return factClaim('asksToFinish', process, asks, more);
    }
    case 'prepared':
      return takesOver(past, reached, values);
    case 'proposed':
      return proposes(past, reached, values);
    case 'decided':
      // The story has followed a later ballot, so it must tell its end.
      return isRepeated() &&
        !earlier(past, reached, (each) => each.milestone === 'prepared' && each.process === process)
        ? null
        : (decisionIn(facts) === 'abort' ? factClaim : claimOf)(`decided.${decisionIn(facts)}`, process, values, {
            ...ifCorrect(past),
            chapter: say('chapter.outcome'),
          });
    case 'finished':
      return hears(past, reached, values);
    case 'saved':
      return saved(past, reached, values);
    default:
      return null;
  }
}

/** The votes on the disks have decided the transaction. */
function fixed(past: CommitPast, process: ProcessId): Claim {
  const { decision, chosen, by } = outcomeIn(past);
  const { participants, acceptors, quorums } = past.setup.config;
  const aborted = participants.filter((_, i) => chosen[i] === 'aborted');
  const size = { need: needed(quorums, acceptors, 'accept'), of: acceptors.length, quorums: quorums.type };
  const values = { ...size, ...listOf(past, aborted) };
  const isDespiteNo = decision === 'commit' && chosen.some((vote) => vote !== 'prepared');
  const told = claimOf(`fixed.${decisionIn({ decision })}`, process, values, {
    actor: null,
    about: about(...by),
    ...(!doMeet(quorums, acceptors) && { because: say('because.smallQuorum') }),
    ...(isDespiteNo && { because: say('because.ruleOff', { rule: 'needs-all-prepared' }) }),
  });
  return statedAs(decision === 'commit' ? 'paxos.story.stated.allYes' : 'paxos.story.stated.oneNo', told);
}

/** A new leader, or the coordinator after a time-out or a restart. */
function takesOver(past: CommitPast, reached: Milestone, values: Facts): Claim | null {
  const { process, step } = reached;
  // It has finished already.
  if (!isTrying(processOf(past.head.world, process))) return null;
  const terms = [wordTerm(say('term.ballot'))];
  if (earlier(past, reached, (each) => each.milestone === 'prepared' && each.process === process))
    return factClaim('triesAgain', process, { ...values, kind: whyAgain(past, reached) }, { terms });
  const because = fact('because.takesOver', values);
  if (process !== past.setup.config.leaders[0])
    return claimOf('takesOver', process, values, { because, terms, chapter: say('chapter.takesOver', values) });
  const occurrence = at(past.steps, step)?.occurrence;
  const isLate = occurrence?.type === 'event' && occurrence.event.kind === 'timer';
  const chapter = say('chapter.newBallot');
  return claimOf(isLate ? 'stopsWaiting' : 'startsBallot', process, values, { because, terms, chapter });
}

/** Without all rules, the usual reasons are not true. */
const ifCorrect = ({ setup }: CommitPast): Partial<Claim> => (setup.rulesOff.length === 0 ? {} : { because: null });

function proposes(past: CommitPast, reached: Milestone, values: Facts): Claim {
  const { process, facts } = reached;
  const free = facts.free as readonly ProcessId[];
  const votes = facts.votes as readonly Value[];
  const found = { ...values, ...listOf(past, free) };
  if (free.length > 0 && !votes.includes('aborted')) return claimOf('proposesYes', process, found);
  const ignores = past.setup.rulesOff.includes('takes-newest-value') && free.length < votes.length;
  if (ignores) return claimOf('ignoresVotes', process, values);
  const more = { ...ifCorrect(past), cause: foundVotes(past, reached) };
  if (free.length > 0) return claimOf('proposesNo', process, found, more);
  return claimOf(votes.includes('aborted') ? 'keepsNo' : 'keepsYes', process, values, more);
}

/** In the faster variant, no leader decides. So the first participant that knows the outcome is news. */
function hears(past: CommitPast, reached: Milestone, values: Facts): Claim | null {
  const { process, facts } = reached;
  const isKnown = earlier(past, reached, ({ milestone }) => milestone === 'decided' || milestone === 'finished');
  // Its No is a claim of its own.
  const member = processOf(past.head.world, process);
  if (isKnown || member === undefined || stableOf(member).vote === 'aborted') return null;
  const because = fact('because.hears');
  return claimOf(`decided.${decisionIn(facts)}`, process, values, { because, chapter: say('chapter.outcome') });
}

/** A participant has finished once its disk has the outcome. The cards show the disks too. */
function saved(past: CommitPast, { process, facts, step }: Milestone, values: Facts): Claim | null {
  const member = processOf(past.head.world, process);
  if (member === undefined) return null;
  const { participants } = past.setup.config;
  const { balance, vote } = member.disk.stable;
  const outcomes = participants.map((id) => processOf(past.head.world, id)?.disk.stable.outcome);
  if (participants.length > 1 && outcomes.every((outcome) => outcome === facts.decision)) {
    // The variants differ in how long a commit takes.
    const because = facts.decision === 'commit' ? delaysOf(past, step) : null;
    const more = { actor: null, about: about(...participants), ...(because === null ? {} : { because }) };
    return claimOf(`all.${decisionIn(facts)}`, process, { count: participants.length }, more);
  }
  if (facts.decision === 'commit') return factClaim('commits', process, { ...values, balance });
  // Its No is a claim of its own.
  if (vote === 'aborted') return null;
  if (vote !== null) return factClaim('undoes', process, { ...values, balance });
  return statedAs('paxos.story.stated.aborts', claimOf('abortsUnasked', process, { ...values, balance }));
}

function tellAct(past: CommitPast, act: Claim): Claim {
  const done = last(past.interventions);
  if (done?.act.type === 'request') return tellRequest(past, act, done.act.process);
  return done?.act.type === 'crash' || done?.act.type === 'die' ? tellDeath(past, act, done.act.process) : act;
}

function tellRequest(past: CommitPast, act: Claim, process: ProcessId): Claim {
  const request = last(past.head.world.requests);
  const member = processOf(past.head.world, process);
  if (request === undefined || member?.status !== 'up' || member.kind !== 'participant') return act;
  const outcome = request.outcome?.type === 'answered' ? request.outcome.result : null;
  const values = { name: nameIn(past, process), balance: stableOf(member).balance };
  if (request.request.type === 'read') return factClaim(outcome === null ? 'readWaits' : 'reads', process, values);
  if (outcome?.error === 'TOOLATE') return factClaim('tooLateNow', process, values);
  if (outcome?.error === 'NOTPAYER') return factClaim('cannotBegin', process, values);
  if (request.request.type === 'refuse') return factClaim('willRefuse', process, values);
  const { amount } = request.request;
  if (outcome?.error === 'FUNDS') return factClaim('tooPoor', process, { ...values, amount });
  const count = past.setup.config.participants.length - 1;
  return claimOf('transfer', process, { ...values, amount, count }, { chapter: say('chapter.transfer') });
}

/** What the death of the coordinator or of an acceptor means for the others. */
function tellDeath(past: CommitPast, act: Claim, process: ProcessId): Claim {
  const { world } = past.head;
  const { leaders } = past.setup.config;
  const waiting = past.setup.config.participants.filter((id) => isWaiting(world, id));
  if (!leaders.includes(process) || waiting.length === 0) return act;
  const values = { ...listOf(past, waiting), name: nameIn(past, process) };
  if (isTwoPhase(past.setup))
    return { ...act, ...claimOf('blocked', process, values, { chapter: say('chapter.blocked'), goal: 'blocked' }) };
  const { canFinish, ...left } = acceptorsLeft(world);
  // During a cut, the number of acceptors does not say whether they can finish.
  if (canFinish && hasCutLink(world)) return act;
  const kind = !canFinish ? 'tooFewLeft' : process === leaders[0] ? 'canFinish' : 'enoughLeft';
  const because = provedIf(!canFinish, say(`because.${kind}`, left));
  return { ...act, because: kind === 'enoughLeft' ? because : unusual(because) };
}

/** Whether a participant has said Yes, and no message with the outcome is on its way to it. */
function isWaiting(world: CommitPast['head']['world'], id: ProcessId): boolean {
  const member = processOf(world, id);
  if (!isRunning(member) || !isInDoubt(member) || member.disk.stable.vote === null) return false;
  return sendersTo(world, id, ({ type }) => type === 'Commit' || type === 'Abort').length === 0;
}
