import type { Elections, Win } from '../../../../engine/contract/elections';
import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Effect } from '../../../../engine/kernel/protocol';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { slice, toArray } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import type { Raft } from '../../model/state';
import { membersOf } from '../cluster';
import type { ClaimKind } from './kinds';
import { areEnough } from './overview';
import { say } from './say';

const replaces: readonly ClaimKind[] = [
  'leads',
  'firstEntry',
  'committed',
  'older',
  'lostWrites',
  'caughtUp',
  'followsAgain',
  'stepsDown',
  'givesUp',
  'campaigns',
  'again',
  'asksFirst',
  'keepFailing',
  'keepsAsking',
];

export const elections: Elections<Raft> = {
  milestone: 'leaderElected',
  replaces,
  result(past, win) {
    const wins = toArray(past.milestones).filter(
      ({ milestone, step }) => milestone === 'leaderElected' && step <= win.step,
    );
    const term = Number(wins.at(-1)?.facts.term);
    const previous = wins.findLast(({ facts }) => Number(facts.term) < term);
    const attempts = attemptsIn(past, previous?.step ?? 0, win.step);
    const isFirstTerm = Number(previous?.facts.term ?? 0) === term - 1;
    return {
      says: say('claim.leads', { name: nameIn(past, win.process), term }),
      because: whyWon(past, win, attempts, { term, isFirstTerm }),
    };
  },
};

/** A server asks for the votes of a term. Its pre-vote is a part of the attempt. */
interface Attempt {
  readonly by: ProcessId;
  readonly term: number;
  /** The leader that has told it to ask. Null if its timeout has ended. */
  readonly askedBy: ProcessId | null;
  /** The voters that have said yes, and those that have refused it only for its log. */
  readonly yes: ProcessId[];
  readonly tooOld: ProcessId[];
}

function attemptsIn({ steps }: Past<Raft>, from: number, to: number): readonly Attempt[] {
  const attempts: Attempt[] = [];
  for (const step of slice(steps, from, to)) {
    const [actor, arrival] = [actorOf(step), arrivalIn(step)];
    if (actor === null) continue;
    const rules = step.effects.flatMap((effect) => (effect.type === 'because' ? effect.rule : []));
    // Any other message makes a candidate only at the end of its pre-vote.
    const term = arrival && !rules.includes('told-to-campaign') ? null : termAskedIn(step.effects);
    if (term !== null) attempts.push({ by: actor, term, askedBy: arrival?.from ?? null, yes: [actor], tooOld: [] });
    const answer = rules.includes('vote-granted') ? 'yes' : rules.includes('vote-refused') ? 'tooOld' : null;
    if (answer === null) continue;
    attempts.findLast((each) => each.by === arrival?.from && each.term === arrival.message.term)?.[answer].push(actor);
  }
  return attempts;
}

/** A candidate sends its requests only after a disk write, so its term is in its milestone. */
function termAskedIn(effects: readonly Effect<Raft>[]): number | null {
  for (const effect of effects) {
    if (effect.type === 'send' && effect.message.type === 'PreVote') return effect.message.term;
    if (effect.type === 'reach' && effect.milestone === 'campaigned') return Number(effect.facts.term);
  }
  return null;
}

function whyWon(
  past: Past<Raft>,
  { process: winner }: Win,
  attempts: readonly Attempt[],
  { term, isFirstTerm }: { readonly term: number; readonly isFirstTerm: boolean },
): Sentence | null {
  const position = attempts.findLastIndex((each) => each.by === winner && each.term === term);
  const own = attempts[position];
  const members = membersOf(past.head.world, winner);
  if (own === undefined || areEnough(members, [winner])) return null;
  const name = nameIn(past, winner);
  if (own.askedBy !== null) return say('won.handover', { name, leader: nameIn(past, own.askedBy) });
  const earlier = attempts.slice(0, position).filter(({ by }) => by !== winner);
  // The log has decided only if the refusals have cost that candidate its majority.
  const outdated = earlier.findLast(
    ({ yes, tooOld }) => !areEnough(members, yes) && areEnough(members, [...yes, ...tooOld]),
  );
  if (outdated !== undefined) return say('won.log', { rival: nameIn(past, outdated.by) });
  const rival = earlier.find((each) => each.term === term);
  if (rival !== undefined) return say('won.votes', { rival: nameIn(past, rival.by) });
  return isFirstTerm ? say('won.first', { name }) : say('won.again', { name, failed: term - 1 });
}
