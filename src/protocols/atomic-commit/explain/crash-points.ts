import type { CrashPhase, CrashPoint, CrashTable, MemberState, Progress } from '../../../engine/contract/crash-point';
import { processOf } from '../../../engine/kernel/world';
import { reached, received, sentBy, sentTo } from '../../shared/crash-points/progress';
import { receivers } from '../../shared/crash-points/receivers';
import type { TransactionId } from '../model/messages';
import { type CommitProcess, isBlocked, isParticipant, stableOf } from '../model/processes';
import { decisionIn, hasRecord } from '../model/records';
import type { AtomicCommit } from '../model/state';
import { say } from './story/parts';

type Now = Progress<AtomicCommit>;

const voting: CrashPhase = { name: say('phase.voting'), isDecided: false };
const logged: CrashPhase = { name: say('phase.logged'), isDecided: true };
const preCommit: CrashPhase = { name: say('phase.preCommit'), isDecided: false };
const doCommit: CrashPhase = { name: say('phase.doCommit'), isDecided: true };

const everyone = ({ world }: Now): number => world.setup.config.participants.length;
/** On a slow network, the coordinator can time out and decide before that. */
const allVotedYes = (now: Now): boolean =>
  reached(now, 'voted', { vote: 'YES' }).length === everyone(now) &&
  sentBy(now, 'VOTE').length === everyone(now) &&
  reached(now, 'decided').length === 0;

// The coordinator sends one message in each step, so a plain crash can come between two of them.

export const twoPhaseTable: CrashTable<AtomicCommit> = {
  request: 'transfer',
  comparison: 'commit',
  points: [
    {
      id: 'one-asked',
      name: say('point.oneAsked'),
      headline: say('point.oneAsked.headline'),
      phase: voting,
      fault: 'crash',
      when: (now) => sentTo(now, 'QUERY-TO-COMMIT').length === 1,
    },
    {
      id: 'all-voted',
      name: say('point.allVoted'),
      headline: say('point.allVoted.headline'),
      phase: voting,
      fault: 'crash',
      when: allVotedYes,
      isStar: true,
    },
    { id: 'commit-logged', name: say('point.commitLogged'), phase: logged, fault: 'crash', when: hasLoggedCommit },
    {
      id: 'commit-to-one',
      name: say('point.sentToOne', { message: 'COMMIT' }),
      phase: logged,
      fault: 'crash',
      when: (now) => sentTo(now, 'COMMIT').length === 1,
    },
  ],
  followers: { role: 'participant', points: participantPoints('QUERY-TO-COMMIT', logged) },
  stateOf,
};

export const threePhaseTable: CrashTable<AtomicCommit> = {
  request: 'transfer',
  comparison: 'commit',
  points: [
    {
      id: 'all-voted',
      name: say('point.allVoted'),
      headline: say('point.allVoted.headline'),
      phase: voting,
      fault: 'crash',
      when: allVotedYes,
      isStar: true,
    },
    {
      id: 'precommit-to-one',
      name: say('point.sentToOne', { message: 'PreCommit' }),
      phase: preCommit,
      fault: 'crash',
      when: (now) => sentTo(now, 'PreCommit').length === 1,
    },
    {
      id: 'precommit-to-all',
      name: say('point.preCommitToAll'),
      restartFlaw: say('point.restartFlaw'),
      phase: preCommit,
      fault: 'crash',
      when: (now) => sentTo(now, 'PreCommit').length === everyone(now),
    },
    {
      id: 'cut-before-precommit',
      name: say('point.cutBefore'),
      headline: say('point.cutBefore.headline'),
      phase: preCommit,
      fault: 'cut',
      when: (now) => sentTo(now, 'PreCommit').includes(now.victim),
    },
    {
      id: 'cut-after-precommit',
      name: say('point.cutAfter'),
      headline: say('point.cutAfter.headline'),
      phase: preCommit,
      fault: 'cut',
      when: (now) => received(now, 'PreCommit').includes(now.victim),
    },
    {
      id: 'commit-to-one',
      name: say('point.sentToOne', { message: 'doCommit' }),
      phase: doCommit,
      fault: 'crash',
      when: (now) => sentTo(now, 'doCommit').length === 1,
    },
  ],
  followers: { role: 'participant', points: participantPoints('CanCommit', doCommit) },
  // After the first kill, all participants agree. That must not look like a guarantee.
  question: {
    asks: say('ask.onePreCommit'),
    point: 'precommit-to-one',
    isDue: ({ setup }, struck) => struck === 'all-voted' && setup.config.participants.length > 1,
  },
  stateOf,
};

/** They crash the last participant, because the first one pays and can lack the money. A power cut would lose its Yes. */
function participantPoints(
  question: 'QUERY-TO-COMMIT' | 'CanCommit',
  decided: CrashPhase,
): readonly CrashPoint<AtomicCommit>[] {
  const common: Pick<CrashPoint<AtomicCommit>, 'fault' | 'victim'> = {
    fault: 'crash',
    victim: (now) => receivers(now, now.world.setup.config.participants).at(-1) ?? null,
  };
  return [
    {
      ...common,
      id: 'participant-asked',
      name: say('point.participantAsked'),
      headline: say('point.participantAsked.headline'),
      phase: voting,
      when: (now) =>
        (votesAtOnce(now) ? sentTo : received)(now, question).includes(now.victim) &&
        !sentBy(now, 'VOTE').includes(now.victim),
    },
    {
      ...common,
      id: 'participant-voted',
      name: say('point.participantVoted'),
      headline: say('point.participantVoted.headline'),
      phase: voting,
      when: (now) =>
        reached(now, 'voted', { vote: 'YES' }).includes(now.victim) && sentBy(now, 'VOTE').includes(now.victim),
    },
    {
      ...common,
      id: 'participant-committed',
      name: say('point.participantCommitted'),
      headline: say('point.participantCommitted.headline'),
      phase: decided,
      // With presumed commit, the milestone `committed` comes before the record is on disk.
      when: hasLoggedCommit,
    },
  ];
}

/** Without a write before the vote, there is no moment between the question and its answer. */
function votesAtOnce({ world: { setup } }: Now): boolean {
  return setup.config.variant === 'book' || setup.rulesOff.includes('prepared-before-yes');
}

function hasLoggedCommit(now: Now): boolean {
  return decisionIn(processOf(now.world, now.victim)?.disk.stable.log ?? [], transactionOf(now)) === 'commit';
}

function stateOf(process: CommitProcess, now: Now): MemberState | null {
  if (!isParticipant(process)) return null;
  const [{ log }, tx] = [stableOf(process), transactionOf(now)];
  const decision = decisionIn(log, tx);
  if (decision !== null) return decision === 'commit' ? 'committed' : 'aborted';
  if (isBlocked(now.world, process)) return 'blocked';
  return hasRecord(log, tx, 'redo') ? 'saved' : 'none';
}

/** Null while the request waits for the end of an earlier transfer. */
function transactionOf({ steps, request }: Now): TransactionId | null {
  for (const effect of steps.flatMap(({ effects }) => effects))
    if (effect.type === 'reach' && effect.milestone === 'transactionStarted' && effect.facts.request === request)
      return effect.facts.tx as TransactionId;
  return null;
}
