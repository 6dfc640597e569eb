import type { Explainer, Finding, Portrait, Question } from '../../../kernel/describe';
import type { ProtocolTypes } from '../../../kernel/protocol';
import type { Story, Tally } from '../../../kernel/story';
import { nameIn, type Process, processOf, type World } from '../../../kernel/world';
import { brief, counted } from '../../shared/answer';
import { otherwiseIn } from '../../shared/portrait';
import { reachedBy } from './reached-by';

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
  const [quorum, other] = tally.quorums;
  if (tally.by === 'nobody' || quorum === undefined || other !== undefined) return findings;
  const { have, missing, need } = quorum;
  const reached = reachedBy(world, tally.by).map(({ id }) => id);
  const lost = missing.filter(({ id }) => !reached.includes(id)).length;
  const of = have.length + missing.length;
  if (lost === 0 || of - lost >= need) return findings;
  const sentence = { id: 'paxos.answer.tooFew', values: { need, of, lost } };
  return [
    { sentence, holds: false, count: null, step: null },
    ...findings.filter((each) => each.sentence.id !== 'why.coming'),
  ];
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
    return brief([{ sentence, holds: null, count: null, step: null }, ...reasons(world, question)]);
  },
});
