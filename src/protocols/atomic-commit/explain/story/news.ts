import { wordTerm } from '../../../../engine/contract/word-term';
import { processId, type StepIndex } from '../../../../engine/kernel/ids';
import { at } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import { participantOf } from '../../model/processes';
import { isTwoPhase } from '../../model/variants';
import { chapter, claimOf, factClaim, ifAllSaidYes, ifCrashes, needsAllYes, restingOn, termsOf } from './claim';
import { type CommitPast, type Course, choiceBefore, decisionsIn, hasVoted, type Milestone, rulesIn } from './course';
import { answersCause, restartCause } from './decision-causes';
import type { Claim } from './kinds';
import { decisionNews, lateResult } from './participant-news';
import { namesFor, say } from './parts';
import { timeoutCause } from './timeouts';

export interface News {
  readonly claim: Claim;
  readonly step: StepIndex;
}

/** The newest milestone of a transaction that is worth a claim. */
export function newsOf(past: CommitPast, course: Course): News | null {
  for (let i = course.milestones.length - 1; i >= 0; i--) {
    const milestone = course.milestones[i];
    const told = milestone && tell(past, course, milestone, course.milestones.slice(0, i));
    if (told) return { claim: told, step: milestone.step };
  }
  return null;
}

function tell(past: CommitPast, course: Course, reached: Milestone, before: readonly Milestone[]): Claim | null {
  switch (reached.milestone) {
    case 'transactionStarted':
      return transfer(past, course);
    case 'voted':
      return vote(past, reached, before);
    case 'preCommitted':
      return precommit(past, reached, before);
    case 'decided':
      return decided(past, reached, before);
    case 'backupElected':
      return takeover(past, reached);
    case 'inDoubt':
      return asks(past, course, reached, before);
    case 'ended':
      return forgets(past, reached) ?? lateResult(past, course);
    case 'committed':
    case 'aborted':
      return decisionNews(past, course, reached, before);
    default:
      return null;
  }
}

function transfer(past: CommitPast, { tx }: Course): Claim | null {
  const request = at(past.head.world.requests, tx - 1)?.request;
  if (request?.type !== 'transfer') return null;
  const { coordinator, participants } = past.setup.config;
  const others = participants.filter((id) => id !== request.payer);
  const values = {
    payer: nameIn(past, request.payer),
    amount: request.amount,
    coordinator: nameIn(past, coordinator),
    ...namesFor(past, 'to', others),
  };
  const next = ifCrashes(past, participants.at(-1) ?? request.payer);
  return factClaim('transfer', request.payer, values, {
    chapter: chapter('votes', { phases: isTwoPhase(past.setup.config) ? 2 : 3 }),
    about: about(coordinator, ...participants),
    next,
    terms: termsOf(past),
  });
}

function vote(past: CommitPast, reached: Milestone, before: readonly Milestone[]): Claim | null {
  const { process, facts, step } = reached;
  const { config, rulesOff } = past.setup;
  const { coordinator, participants, variant } = config;
  const names = { name: nameIn(past, process), coordinator: nameIn(past, coordinator) };
  const more = { about: about(process, coordinator) };
  const same = before.filter((each) => each.milestone === 'voted' && each.facts.vote === facts.vote);
  if (facts.vote === 'NO') {
    const reason = rulesIn(at(past.steps, step)).get('vote-no')?.reason;
    return same.length > 0
      ? null
      : factClaim('no', process, names, {
          ...more,
          why: `no.${reason}`,
          surprise: String(reason),
          isKey: rulesOff.includes('commit-needs-all-yes'),
        });
  }
  if (before.some(({ milestone }) => milestone === 'decided' || milestone === 'backupElected')) return null;
  const isBook = variant === 'book';
  if (same.length + 1 === participants.length && [...same, reached].every((each) => hasVoted(past, each))) {
    const why = isBook ? 'allYes.book' : 'allYes.because';
    const values = { ...names, count: participants.length };
    return claimOf('allYes', participants.length === 1 ? process : null, values, {
      ...more,
      about: about(coordinator, ...participants),
      why,
      isProved: isBook,
    });
  }
  if (same.length > 0) return null;
  const why = rulesOff.includes('prepared-before-yes') ? 'yes.unforced' : 'yes.because';
  return isBook
    ? factClaim('yes.book', process, names, more)
    : claimOf('yes', process, names, {
        ...more,
        why,
        terms: [wordTerm(say('term.prepared')), wordTerm(say('term.undoRedo'))],
      });
}

function precommit(past: CommitPast, reached: Milestone, before: readonly Milestone[]): Claim | null {
  const { process } = reached;
  const { config, rulesOff } = past.setup;
  const { coordinator, participants, variant } = config;
  const names = { name: nameIn(past, process), coordinator: nameIn(past, coordinator) };
  if (process === coordinator) {
    const more = {
      why: variant === 'book' ? 'precommits.book' : ifAllSaidYes(past, 'precommits.skeen'),
      isProved: variant === 'book' || needsAllYes(past),
      about: about(coordinator, ...participants),
      cause: answersCause(past, reached, 'VOTE'),
    };
    return claimOf('precommits', process, names, { ...more, chapter: chapter('precommit') });
  }
  if (before.some(({ milestone, process: other }) => milestone === 'preCommitted' && other !== coordinator))
    return null;
  const decidesByTimer = config.recovery === 'timer' && !rulesOff.includes('timeout-commits');
  const isBook = variant === 'book';
  const ofBook = decidesByTimer ? 'precommitted.book.because' : 'precommitted.asks';
  const why = isBook ? ofBook : ifAllSaidYes(past, 'precommitted.skeen.because');
  const terms = [wordTerm(say('term.undoRedo'))];
  return claimOf(isBook ? 'precommitted.book' : 'precommitted.skeen', process, names, {
    why,
    isProved: isBook && !decidesByTimer,
    about: about(process, coordinator),
    terms,
  });
}

/** A participant replaces the coordinator. It asks the others, and may have to send them PreCommit before it decides. */
function takeover(past: CommitPast, { process, step }: Milestone): Claim | null {
  const { coordinator, participants } = past.setup.config;
  if (participants.length === 1) return null;
  const values = { name: nameIn(past, process), coordinator: nameIn(past, coordinator) };
  const told = participantOf(processOf(past.head.world, process))?.termination?.asked ?? [];
  if (told.length > 0)
    return claimOf('spreads', process, values, {
      why: ifAllSaidYes(past, 'precommits.skeen'),
      isProved: needsAllYes(past),
      about: about(process, ...told),
    });
  return factClaim('takesOver', process, values, {
    chapter: chapter('takesOver', values),
    about: about(process),
    cause: timeoutCause(at(past.steps, step)),
  });
}

/** The first participant in doubt that asks. If it has just restarted, another claim says so. */
function asks(
  past: CommitPast,
  course: Course,
  { process, step }: Milestone,
  before: readonly Milestone[],
): Claim | null {
  const isFirst = before.every(({ milestone }) => milestone !== 'inDoubt');
  if (!isFirst || decisionsIn(course).has(process) || at(past.steps, step)?.occurrence.type === 'act') return null;
  const { coordinator, cooperation, participants } = past.setup.config;
  const values = {
    ...{ name: nameIn(past, process), coordinator: nameIn(past, coordinator) },
    all: cooperation && participants.length > 1 ? 'yes' : 'no',
  };
  const peers = values.all === 'yes' ? participants.filter((id) => id !== process) : [];
  return factClaim('asks', process, values, {
    about: about(process, coordinator, ...peers),
    why: isTwoPhase(past.setup.config) ? 'asks.because' : null,
    cause: isTwoPhase(past.setup.config) ? undefined : timeoutCause(at(past.steps, step)),
  });
}

/** The coordinator does not wait for acknowledgements of the presumed outcome. */
function forgets(past: CommitPast, { process, step, facts }: Milestone): Claim | null {
  if (
    !past.setup.config.variant.startsWith(`presumed-${facts.decision}`) ||
    !rulesIn(at(past.steps, step)).has('forgets')
  )
    return null;
  return factClaim(
    'forgets',
    process,
    { name: nameIn(past, process), decision: String(facts.decision) },
    { about: about(process) },
  );
}

/** The decision of the coordinator, with its reason. */
function decided(past: CommitPast, reached: Milestone, before: readonly Milestone[]): Claim {
  const { config, rulesOff } = past.setup;
  const rules = [...rulesIn(choiceBefore(past, reached))];
  const [rule = '', facts = {}] = rules.find(([each]) => reasons[each] !== undefined) ?? [];
  const kind = reasons[rule] ?? 'commit';
  const whom = [facts.no ?? facts.missing ?? facts.from ?? []].flat().map((id) => processId(Number(id)));
  const { coordinator, participants } = config;
  const values = {
    name: nameIn(past, coordinator),
    decision: String(reached.facts.decision),
    ...namesFor(past, 'who', whom),
  };
  const isBack = kind === 'found' || kind === 'foundNothing' || kind === 'learnt';
  // The third phase begins after PreCommit, even if it ends with an abort.
  const isThird = values.decision === 'commit' || before.some(({ milestone }) => milestone === 'preCommitted');
  const phase = isTwoPhase(config) ? 'decision' : isThird ? 3 : 2;
  // A decision that comes after the restart must not begin that chapter again.
  const isRestart = at(past.steps, reached.step)?.occurrence.type === 'act';
  const restart = isRestart ? { id: 'story.chapter.starts', values: { name: values.name } } : null;
  // Skeen's coordinator commits without some ACKs, because all votes were Yes.
  const asked = kind !== 'withoutSome' && before.some(({ milestone }) => milestone === 'preCommitted') ? 'ACK' : 'VOTE';
  const more = {
    cause: isBack ? undefined : answersCause(past, reached, asked),
    chapter: isBack ? restart : chapter('decides', { phase, decision: values.decision }),
    about: about(coordinator, ...participants),
  };
  if (kind === 'foundNothing') {
    // Skeen's participants can commit without the coordinator, but only after PreCommit.
    const [rule, safe] = isTwoPhase(config)
      ? ['decision-before-sent', 'because']
      : ['precommit-before-commit', 'skeen'];
    const why = config.variant === 'book' || rulesOff.includes(rule) ? 'unsafe' : safe;
    const surprise = why === 'unsafe' ? why : null;
    const cause = restartCause(coordinator, 'abort');
    return claimOf(kind, coordinator, values, { ...more, why: `foundNothing.${why}`, surprise, cause });
  }
  // A participant that has said No is silent too, but it has not crashed.
  if (kind === 'withoutSome' && rulesOff.includes('commit-needs-all-yes'))
    return claimOf(kind, coordinator, values, { ...more, why: null });
  if (isBack || kind === 'withoutSome') return claimOf(kind, coordinator, values, { ...more, isProved: isBack });
  if (reached.facts.decision === 'abort') {
    // Everybody had said Yes before PreCommit, so this No is the answer to PreCommit.
    const isLate = kind === 'no' && before.some(({ milestone }) => milestone === 'preCommitted');
    const surprise = isLate ? 'late' : kind;
    const isKey = kind === 'silent' || kind === 'unconfirmed';
    return factClaim('abort', coordinator, values, {
      ...more,
      isKey,
      why: rulesOff.includes('commit-needs-all-yes') ? null : `abort.${surprise}`,
      surprise,
    });
  }
  return claimOf('commit', coordinator, values, {
    ...more,
    why: rulesOff.includes('decision-before-sent')
      ? 'commit.unforced'
      : restingOn('precommit-before-commit', past, 'commit.because'),
  });
}
type Reason = 'no' | 'silent' | 'unconfirmed' | 'withoutSome' | 'found' | 'foundNothing' | 'learnt' | 'commit';

const reasons: Readonly<Record<string, Reason>> = {
  ...{ 'some-voted-no': 'no', 'votes-missing': 'silent', 'acks-missing-abort': 'unconfirmed' },
  ...{ 'acks-missing-commit': 'withoutSome', 'recovers-decision': 'found', 'recovers-undecided': 'foundNothing' },
  ...{ 'decision-known': 'learnt', 'all-voted-yes': 'commit' },
};
