import type { Explainer, Finding, Portrait, Question } from '../../../engine/contract/describe';
import type { Story, Tally } from '../../../engine/contract/story';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn, type Process, processOf, type World } from '../../../engine/kernel/world';
import { brief, counted } from '../../shared/answer';
import { otherwiseIn } from '../../shared/portrait';
import { reachedBy } from './reached-by';
import { findingOf } from './story/parts';

interface Explained<P extends ProtocolTypes> {
  readonly portrait: Portrait<P>;
  /** Why the process has not finished. */
  readonly reasons: (world: World<P>, question: Question) => readonly Finding[];
  /** What the process waits for, and the question about that. */
  readonly waits: (process: Process<P> | undefined) => { readonly kind: string; readonly question: string } | null;
}

/** Reasons that say what a process counts, and who is missing. */
export const countedIn =
  <P extends ProtocolTypes>(tallies: Story<P>['tallies']): Explained<P>['reasons'] =>
  (world, { about }) =>
    tallies(world)
      .filter(({ by }) => by === 'nobody' || (about.type === 'process' && by === about.id))
      .flatMap((tally) => countedAt(tally, world));

/** What a process counts. If it reaches too few acceptors, the answers on their way do not matter. */
export function countedAt<P extends ProtocolTypes>(tally: Tally, world: World<P>): readonly Finding[] {
  const findings = counted(tally, world);
  const { by, quorums } = tally;
  const line = quorums[0]?.name?.values;
  // The lines of a grid name their phase. The other named quorums are rival values of a fast ballot.
  if (by === 'nobody' || (quorums.length !== 1 && !line?.phase)) return findings;
  const reached = reachedBy(world, by).map(({ id }) => id);
  const counts = quorums.map(({ have, missing, need }) => ({
    ...{ need, of: have.length + missing.length, lost: missing.filter(({ id }) => !reached.includes(id)).length },
  }));
  if (counts.some(({ need, of, lost }) => lost === 0 || of - lost >= need)) return findings;
  const id = line?.phase ? 'paxos.story.because.noLine' : 'paxos.answer.tooFew';
  const sentence = { id, values: { ...counts[0], ...line } };
  const arrived = quorums.map((quorum) => ({ ...quorum, have: quorum.have.filter(({ coming }) => !coming) }));
  return [findingOf(sentence, false), ...counted({ ...tally, quorums: arrived }, world)];
}

/** Answers why a process has not finished. */
export const explainerOf = <P extends ProtocolTypes>({ portrait, reasons, waits }: Explained<P>): Explainer<P> => ({
  otherwise: otherwiseIn(portrait),
  questions(_trace, world, about) {
    if (about.type !== 'process') return [];
    const found = waits(processOf(world, about.id));
    if (found === null) return [];
    const asked = { id: `paxos.question.${found.question}`, values: { name: nameIn(world, about.id) } };
    return [{ kind: found.kind, about, asked }];
  },
  answer(_trace, world, question) {
    const sentence = { id: `paxos.answer.${question.kind}`, values: {} };
    return brief([findingOf(sentence), ...reasons(world, question)]);
  },
});
