import type { WhatIf } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts, RuleId } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { isRunning, nameIn, processOf } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { provedIf } from '../../../shared/proved';
import { claim, news } from '../../../shared/story';
import type { CommitPast } from './course';
import type { Claim, ClaimKind } from './kinds';
import { say } from './parts';

interface Reason {
  readonly why?: string | null;
  /** Names a reason that playing must not leave out. The key sentences choose their line by this name. */
  readonly surprise?: string | null;
  /** Whether the reason stays true after a broken assumption. */
  readonly isProved?: boolean;
}

/** A claim and its reason, which has the same values. */
export function claimOf(
  kind: ClaimKind,
  actor: ProcessId | null,
  values: Facts,
  more: Partial<Claim> & Reason = {},
): Claim {
  const { why = `${kind}.because`, surprise = null, isProved = false, ...rest } = more;
  const reason = why === null ? null : provedIf(isProved, say(`claim.${why}`, values));
  const because = reason && surprise !== null ? unusual(reason, surprise) : reason;
  return { ...claim(kind, say(`claim.${kind}`, values), news, { actor, because }), ...rest };
}

/** A claim whose reason is proved, whichever it is. */
export const factClaim: typeof claimOf = (kind, actor, values, more) =>
  claimOf(kind, actor, values, { ...more, isProved: true });

/** A reason that only this rule makes true. If the user has turned it off, the page says that instead. */
export const restingOn = (rule: RuleId, { setup }: CommitPast, why: string): string =>
  setup.rulesOff.includes(rule) ? `off.${rule}` : why;

/** A reason that says that everybody has said Yes. Without the rule, a majority is enough. */
export const ifAllSaidYes = (past: CommitPast, why: string): string => restingOn('commit-needs-all-yes', past, why);

export const needsAllYes = ({ setup }: CommitPast): boolean => !setup.rulesOff.includes('commit-needs-all-yes');

export const whatIf = (id: string, values: Facts, ...commands: readonly string[]): WhatIf => ({
  asks: say(`ask.${id}`, values),
  commands,
});

/** What if this process crashed now? Null if it is down already. */
export const ifCrashes = (past: CommitPast, id: ProcessId): WhatIf | null => {
  const name = nameIn(past, id);
  return isRunning(processOf(past.head.world, id)) ? whatIf('crash', { name }, `crash ${name}`) : null;
};

export const chapter = (id: string, values: Facts = {}): Sentence => say(`chapter.${id}`, values);

/** The names of the other variants explain themselves. */
export const termsOf = ({ setup }: CommitPast): readonly Sentence[] =>
  ['coordinator', 'participant', ...(setup.config.variant === 'book' ? ['book'] : [])].map((id) => say(`term.${id}`));

/** Whether a participant that restarts in doubt learns the outcome from the others. */
export const waitsForOthers = ({ setup: { config, rulesOff } }: CommitPast): boolean =>
  config.variant !== 'skeen' || !rulesOff.includes('recovered-asks');
