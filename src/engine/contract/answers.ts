import { erasesDisk } from '../kernel/act';
import { first } from '../kernel/agenda';
import { isShipped } from '../kernel/code';
import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { extend } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import type { Trace } from '../kernel/trace';
import { toArray } from '../kernel/vector';
import { nameIn, type Process, type Setup, type World } from '../kernel/world';
import type { ProtocolEntry } from './entry';

/** What follows from the logs of a cluster. */
export interface Answers<P extends ProtocolTypes = ProtocolTypes> {
  /** It assumes that all running processes can reach each other, and that no message in flight arrives. */
  ask(world: World<P>): Report<P>;
  /** The facts of a report that has no answer. */
  readonly noFacts: Report['facts'];
  /** Why no run with all rules on leaves these disks. The checks are not complete, so an empty list proves nothing. */
  impossible(setup: Setup<P>): readonly Impossibility[];
  /**
   * Searches for a run that leaves disks which have passed `impossible`. Null if the search does not cover the setting.
   * If the disks are from a run, `world` is their moment.
   */
  origin?(setup: Setup<P>, world: World<P> | null): Origin | null;
  /** The ids of the texts with which the reader of setups refuses disks that are well formed, but cannot occur. */
  readonly refusals: readonly string[];
}

export interface Report<P extends ProtocolTypes = ProtocolTypes> {
  readonly topics: readonly Topic<P>[];
  /** The same for programs, as `ensemble explain` prints it. */
  readonly facts: Readonly<Record<string, unknown>>;
  /** Why there is no answer. */
  readonly obstacle?: Sentence;
}

/** A question with its answer. */
export interface Topic<P extends ProtocolTypes = ProtocolTypes> {
  readonly question: Sentence;
  /** One for each log, or a list that names no process. */
  readonly findings: readonly Finding<P>[];
  /** The findings are whole sentences, to be read in order. */
  readonly isSequence?: true;
  readonly summary: Sentence;
  /** The slots that the summary speaks of. They count from 0, and `to` is not among them. */
  readonly slots?: { readonly from: number; readonly to: number };
}

export interface Finding<P extends ProtocolTypes = ProtocolTypes> {
  readonly process?: ProcessId;
  readonly says: Sentence;
  /** Only a Yes has this. It continues the run that ends in the world in question until the finding is true, or gives up. */
  show?(past: Trace<P>): Trace<P> | null;
}

export interface Impossibility {
  readonly reason: Sentence;
  readonly cells: readonly LogCell[];
}

export interface LogCell {
  readonly process: ProcessId;
  /** It counts from 0. */
  readonly slot: number;
}

/** Whether some run leaves a state. A Yes lists the terms or ballots of such a run. */
export type Origin =
  | { readonly verdict: 'yes'; readonly steps: readonly OriginStep[]; readonly summary: Sentence }
  | { readonly verdict: 'no'; readonly impossibility: Impossibility }
  | { readonly verdict: 'not decided' };

export interface OriginStep {
  readonly says: Sentence;
  readonly facts: Report['facts'];
}

/** What is known about whether disks can occur. */
export interface Judgement {
  readonly impossible: readonly Impossibility[];
  /** Null if there was no search. */
  readonly origin: Origin | null;
}

const unjudged: Judgement = { impossible: [], origin: null };

/** The reasons rely on the rules, so there are none if a rule is off. */
function judge<P extends ProtocolTypes>(answers: Answers<P>, setup: Setup<P>, world: World<P> | null): Judgement {
  if (!isShipped(setup)) return unjudged;
  const impossible = answers.impossible(setup);
  const origin = impossible.length > 0 ? null : (answers.origin?.(setup, world) ?? null);
  return { impossible: origin?.verdict === 'no' ? [origin.impossibility] : impossible, origin };
}

/** Why a run cannot start with these disks. `answers` are those of the entry, if it has any. */
export function impossibleStart<P extends ProtocolTypes>(
  { startConflicts }: Pick<ProtocolEntry<P>, 'startConflicts'>,
  answers: Answers<P> | null | undefined,
  setup: Setup<P>,
): readonly Impossibility[] {
  const found = answers ? judge(answers, setup, null).impossible : [];
  return found.length > 0 || !isShipped(setup) ? found : (startConflicts?.(setup) ?? []);
}

/** Judges the disks at the end of a run. A wiped disk breaks the promises on which the reasons rely. */
export const judgeEnd = <P extends ProtocolTypes>(answers: Answers<P>, { interventions, head }: Trace<P>): Judgement =>
  toArray(interventions).some(({ act }) => erasesDisk(act))
    ? unjudged
    : judge(answers, setupWith(head.world), head.world);

/** "Can this state occur?" A No has no topic, because its reason is shown with every question. */
export function originTopics<P extends ProtocolTypes>(origin: Origin | null): readonly Topic<P>[] {
  if (origin === null || origin.verdict === 'no') return [];
  const question: Sentence = { id: 'logs.canOccur', values: {} };
  return origin.verdict === 'yes'
    ? [{ question, findings: origin.steps.map(({ says }) => ({ says })), summary: origin.summary, isSequence: true }]
    : [{ question, findings: [], summary: { id: 'logs.notDecided', values: {} } }];
}

/** The setup of a world, with the disks that its processes have now. */
export const setupWith = <P extends ProtocolTypes>(
  world: World<P>,
  stableOf: (process: Process<P>) => P['stable'] = ({ disk }) => disk.stable,
): Setup<P> => ({
  ...world.setup,
  processes: world.processes.map((each) => ({
    id: each.id,
    kind: each.kind,
    name: nameIn(world, each.id),
    stable: stableOf(each),
  })),
});

/** Takes the first steps of a run, so that a process that is about to boot counts as running. */
export function booted<P extends ProtocolTypes>(trace: Trace<P>): Trace<P> {
  const next = first(trace.head.world.agenda)?.type === 'boot' ? extend(trace) : null;
  return next === null ? trace : booted(next);
}

/** The report for a setting in which the question has no answer. */
export const unanswered = <P extends ProtocolTypes>(
  question: Sentence,
  reason: Sentence,
  facts: Report['facts'],
): Report<P> => ({
  topics: [{ question, findings: [], summary: reason }],
  facts,
  obstacle: reason,
});
