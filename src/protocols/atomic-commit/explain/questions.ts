import type { Finding, Question, Subject } from '../../../engine/contract/describe';
import type { ProcessId, RequestId, StepIndex } from '../../../engine/kernel/ids';
import type { Facts } from '../../../engine/kernel/protocol';
import { actorOf, stepAt } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { at } from '../../../engine/kernel/vector';
import { isRunning, nameIn, type Process, processOf, type World } from '../../../engine/kernel/world';
import { brief, quoteRule } from '../../shared/answer';
import {
  askedBy,
  canReach,
  contextOf,
  coordinatorOf,
  decisionAt,
  isBlocked,
  isInDoubt,
  missingLast,
  onlyAsks,
  participantOf,
  placeOf,
} from '../model/processes';
import { decisionIn } from '../model/records';
import type { AtomicCommit, CommitContext } from '../model/state';
import { isTwoPhase } from '../model/variants';
import { namesFor } from './story/parts';

type CommitTrace = Trace<AtomicCommit>;
type CommitWorld = World<AtomicCommit>;

export function questions(trace: CommitTrace, world: CommitWorld, about: Subject): readonly Question[] {
  if (about.type === 'process') return questionsOfProcess(trace, world, about);
  if (about.type !== 'request') return [];
  const request = at(world.requests, about.id);
  if (request === undefined || request.outcome !== null) return [];
  const kind = request.request.type === 'read' ? 'readWaits' : 'transferWaits';
  return [{ kind, about, asked: { id: `atomic-commit.question.${kind}`, values: { request: about.id + 1 } } }];
}

function questionsOfProcess(
  trace: CommitTrace,
  world: CommitWorld,
  about: Extract<Subject, { readonly type: 'process' }>,
) {
  const process = processOf(world, about.id);
  const values = { name: nameIn(trace, about.id) };
  const ask = (kind: string, asked = kind): Question => ({
    ...{ kind, about, asked: { id: `atomic-commit.question.${asked}`, values } },
  });
  if (process === undefined || contextOf(process) === null) return [];
  const isLocked = (participantOf(process)?.lock ?? null) !== null;
  const doubt = mustWait(process) ? 'mustWait' : 'undecided';
  return [...(isInDoubt(process) ? [ask('undecided', doubt)] : []), ...(isLocked ? [ask('locked')] : [])];
}

/** In two-phase commit, a participant that has said Yes must wait for the coordinator. */
const mustWait = (process: Process<AtomicCommit>): boolean => {
  const participant = participantOf(process);
  return participant !== null && isTwoPhase(participant.config) && onlyAsks(process);
};

export const answer = (trace: CommitTrace, world: CommitWorld, question: Question): readonly Finding[] =>
  brief(findingsFor(trace, world, question));

function findingsFor(trace: CommitTrace, world: CommitWorld, { kind, about }: Question): readonly Finding[] {
  if (about.type === 'process')
    return kind === 'locked' ? whyLocked(trace, world, about.id) : whyUndecided(trace, world, about.id);
  return about.type === 'request' ? whyUnanswered(trace, world, about.id) : [];
}

/** `holds` is null if the finding is not a condition. */
const finding = (id: string, values: Facts, holds: boolean | null = null, step: StepIndex | null = null): Finding => ({
  ...{ sentence: { id: `atomic-commit.${id}`, values }, holds },
  ...{ count: null, step },
});

/** Says whether the process is blocked, why it may not decide, and which others could end the doubt. */
function whyUndecided(trace: CommitTrace, world: CommitWorld, id: ProcessId): readonly Finding[] {
  const process = processOf(world, id);
  const context = contextOf(process);
  if (process === undefined || context === null) return [];
  const peers = askedBy(context).map((other): Peer => {
    const peer = processOf(world, other);
    const isUncertain = peer !== undefined && onlyAsks(peer);
    const state = !canReach(world, id, other) ? 'outOfReach' : isUncertain ? 'alsoInDoubt' : 'mayKnow';
    return { name: nameIn(trace, other), state };
  });
  if (mustWait(process)) return whyMustWait(trace, world, id, context, peers);
  const missing = missingLast(world, process).map((each) => nameIn(trace, each));
  const last = missing.length > 0 ? [finding('finding.awaitsLast', { missing }, false)] : [];
  const voted = lastStep(trace, world, id, 'vote-yes');
  const name = nameIn(trace, id);
  const state = isBlocked(world, process) ? 'blocked' : 'waits';
  return [finding(`finding.${state}`, { name }), whyWaits(process, context, voted), ...last, ...peers.map(aboutPeer)];
}

/** A process that another one asks for the outcome. */
interface Peer {
  readonly name: string;
  readonly state: 'outOfReach' | 'alsoInDoubt' | 'mayKnow';
}

const aboutPeer = ({ name, state }: Peer): Finding => finding(`finding.${state}`, { who: [name] }, state === 'mayKnow');

/** Why a participant of two-phase commit may not decide, and who could tell it the outcome at this moment. */
function whyMustWait(
  trace: CommitTrace,
  world: CommitWorld,
  id: ProcessId,
  { config, tx }: CommitContext,
  peers: readonly Peer[],
): readonly Finding[] {
  const knowing = world.processes.filter((process) => {
    const isAtIt = contextOf(process)?.tx === tx && decisionAt(placeOf(process)) !== null;
    return isAtIt || decisionIn(process.disk.stable.log, tx) !== null;
  });
  const those = knowing.map((process) => process.id);
  const down = those.length === 0 || knowing.some(isRunning) ? 'no' : 'yes';
  return [
    finding('finding.mayDiffer', { name: nameIn(trace, id) }, null, lastStep(trace, world, id, 'vote-yes')),
    those.length === 0
      ? finding('finding.looksAlike', {
          name: nameIn(trace, id),
          coordinator: nameIn(trace, config.coordinator),
        })
      : finding('finding.onlyKnown', { ...namesFor(trace, 'those', those), down }),
    ...peers.filter(({ state }) => state === 'alsoInDoubt' || (state === 'outOfReach' && down === 'no')).map(aboutPeer),
  ];
}

/** What the protocol lets a process do that waits for the outcome. `voted` is the step of its Yes. */
function whyWaits(process: Process<AtomicCommit>, { config, type }: CommitContext, voted: StepIndex | null): Finding {
  const because = (id: string): Finding => finding(id, {}, null, voted);
  if (type === 'coordinator') return because('rule.recovered-asks');
  if (onlyAsks(process)) return because('story.claim.asks.because');
  if (isTwoPhase(config)) return because('story.claim.guess.because');
  return because(config.variant === 'book' ? 'finding.timer' : 'finding.backup');
}

function whyLocked(trace: CommitTrace, world: CommitWorld, id: ProcessId): readonly Finding[] {
  const holder = participantOf(processOf(world, id))?.lock;
  if (holder === null || holder === undefined) return [];
  const values = { name: nameIn(trace, id), tx: `T${holder}` };
  return [
    finding('finding.lockedBy', values, false, lastStep(trace, world, id, 'lock-taken')),
    finding('story.claim.readWaits.because', {}),
    ...whyUndecided(trace, world, id),
  ];
}

function whyUnanswered(trace: CommitTrace, world: CommitWorld, id: RequestId): readonly Finding[] {
  const request = at(world.requests, id);
  if (request === undefined) return [];
  const { target } = request;
  if (request.request.type === 'read') return whyLocked(trace, world, target);
  const coordinator = coordinatorOf(processOf(world, target));
  const name = nameIn(trace, target);
  if (coordinator === null)
    return [finding('finding.outOfReach', { who: [name] }, false), finding('story.claim.nobodyThere.because', {})];
  if (coordinator.client !== id)
    return [
      finding('finding.queued', { tx: `T${coordinator.tx ?? 0}` }, false),
      finding('story.claim.queued.because', { name }),
    ];
  const { votes, config } = coordinator;
  const need = config.participants.length;
  const have = config.participants.filter((each) => votes[each] === 'YES').length;
  const missing = config.participants.filter((each) => votes[each] === undefined);
  return [
    { ...finding('finding.votes', { have, need, name }, missing.length === 0), count: { have, need } },
    have < need ? quoteRule(world, 'atomic-commit', 'commit-needs-all-yes') : finding('finding.decides', {}),
    ...missing.map((each) => finding('finding.noVote', { who: [nameIn(trace, each)] }, false)),
  ];
}

/** The last step up to now in which the process gave this reason. */
function lastStep(trace: CommitTrace, { now }: CommitWorld, id: ProcessId, rule: string): StepIndex | null {
  for (let index = stepAt(trace, now); index >= 0; index--) {
    const step = at(trace.steps, index);
    const isMeant = step?.effects.some((effect) => effect.type === 'because' && effect.rule === rule);
    if (step !== undefined && isMeant === true && actorOf(step) === id) return step.index;
  }
  return null;
}
