import type { Finding, Question } from '../../../../engine/contract/describe';
import type { Facts } from '../../../../engine/kernel/protocol';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { isTwoPhase } from '../../model/commit/participant';
import type { PaxosCommit } from '../../model/commit/state';
import { countedAt } from '../explainer';
import { findingOf, say } from '../story/parts';
import { acceptorsLeft, isInDoubt, type Member, placeOf } from './group';
import { countVotes, promisesIn } from './tallies';

/** What a process waits for, and the question about that. */
export function waits(member: Member | undefined): { readonly kind: string; readonly question: string } | null {
  if (!isRunning(member)) return null;
  if (member.kind === 'participant') return isInDoubt(member) ? { kind: 'locked', question: 'locked' } : null;
  const phase = placeOf(member, 'leader');
  if (phase === 'preparing') return { kind: phase, question: phase };
  return phase === 'collecting' || phase === 'proposing' ? { kind: 'collecting', question: 'collecting' } : null;
}

/** Why nobody can know the outcome, or why this process does not. */
export function reasons(world: World<PaxosCommit>, { about, kind }: Question): readonly Finding[] {
  if (kind === 'preparing') {
    const own = promisesIn(world).filter(({ by }) => about.type === 'process' && by === about.id);
    return own.length > 0 ? own.flatMap((tally) => countedAt(tally, world)) : [because('overtaken')];
  }
  const { config } = world.setup;
  const { canFinish, ...values } = acceptorsLeft(world);
  const { enough, quorums } = countVotes(world);
  const saved = quorums.map(({ have }) => have.filter(({ coming }) => !coming).length);
  const need = quorums[0]?.need ?? 0;
  // With this count, the page shows the votes below the answer.
  const count = { have: saved[0] ?? 0, need };
  const [only] = config.acceptors;
  if (only !== undefined && isTwoPhase({ config }) && !isRunning(processOf(world, only)))
    return [because('onlyCoordinator', { name: nameIn(world, only) }, count)];
  if (!canFinish) return [{ ...findingOf(say('because.tooFewLeft', values), false), count }];
  if (enough) return [because('notTold', {}, count)];
  const who = config.participants.filter((_, i) => (saved[i] ?? 0) < need).map((id) => nameIn(world, id));
  return [because('notSaved', { who }, count)];
}

const because = (id: string, values: Facts = {}, count: Finding['count'] = null): Finding => ({
  ...{ sentence: say(`why.${id}`, values), holds: false, count, step: null },
});
