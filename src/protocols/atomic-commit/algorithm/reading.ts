import type { Handler, Handling, Line, Outcome } from '../../../engine/contract/algorithm';
import type { Facts } from '../../../engine/kernel/protocol';
import type { Sentence } from '../../../engine/kernel/sentence';
import { nameIn, type Setup } from '../../../engine/kernel/world';
import { asks, deciding, did, factsOf, namesOf } from '../../shared/algorithm';
import type { MessageType } from '../model/messages';
import type { CommitRule } from '../model/rules';
import type { AtomicCommit, Variant } from '../model/state';
import { threePhaseVariants, twoPhaseVariants } from '../model/variants';

export type CommitStep = Handling<AtomicCommit>;
export type CommitLine = Line<AtomicCommit>;
export type CommitHandler = Handler<AtomicCommit>;
/** A handler that `handlersOf` has yet to give to a process. */
export type Part = Omit<CommitHandler, 'group'>;

export const catalogue = 'atomic-commit-algorithm';
export const say = (id: string, values: Facts = {}): Sentence => ({ id: `${catalogue}.${id}`, values });

export const bernstein = (section: string): Sentence => say('source.bernstein', { section });
export const mohan = (section: string): Sentence => say('source.mohan', { section });
export const textbook = say('source.textbook');
export const ownChoice = say('source.own');

export const only =
  (...variants: readonly Variant[]) =>
  ({ config }: Setup<AtomicCommit>): boolean =>
    variants.includes(config.variant);
export const except =
  (...variants: readonly Variant[]) =>
  (setup: Setup<AtomicCommit>): boolean =>
    !only(...variants)(setup);
export const twoPhase = only(...twoPhaseVariants);
export const threePhase = only(...threePhaseVariants);

/** Whether the step has run one of these actions. */
export const doing =
  (...actions: readonly string[]) =>
  (step: CommitStep): boolean =>
    did(step, ...actions);

/** The handlers of one kind of process. Both kinds have actions of the same name. */
export const handlersOf = (
  kind: AtomicCommit['kind'],
  group: string,
  handlers: readonly Part[],
): readonly CommitHandler[] =>
  handlers.map((handler) => ({
    ...handler,
    group,
    when: (step) => step.kind === kind && (handler.when?.(step) ?? true),
  }));

/** A line that has put these messages into the outbox. It shows the receivers. */
export function posts({ event, before, after, setup }: CommitStep, ...types: readonly MessageType[]): Outcome | false {
  const names = after.context.outbox
    .filter((each) => types.includes(each.message.type) && (event === null || !before.context.outbox.includes(each)))
    .map(({ to }) => nameIn({ setup }, to));
  return names.length > 0 && { value: `→ ${names.join(' ')}` };
}

export const decisions: readonly MessageType[] = ['COMMIT', 'ROLLBACK', 'doCommit', 'Abort'];

/** A line that has run if a rule has decided. It shows one fact of the rule, and a list as the names of processes. */
export const byRule = (id: string, rule: CommitRule, fact?: string): CommitLine => ({
  id,
  rules: [rule],
  ran(step) {
    const facts = factsOf(step, rule);
    const value = fact === undefined ? null : facts?.[fact];
    if (value == null) return deciding(facts !== undefined);
    return deciding({ value: typeof value === 'object' ? namesOf(step.setup, value.map(Number)) : String(value) });
  },
});

/** The same as a condition, after which the handler ends. */
export const exitBy = (id: string, rule: CommitRule, fact?: string): CommitLine => ({
  id,
  rules: [rule],
  ends: true,
  ran(step) {
    const outcome = deciding(byRule(id, rule, fact).ran(step));
    return outcome ? { ...outcome, holds: true } : asks(false);
  },
});

/** A line that writes a record. `next` are the actions that may have to wait for it. */
export const writes = (step: CommitStep, ...next: readonly string[]): Outcome =>
  did(step, ...next) ? {} : { value: say('value.waitsForDisk') };
