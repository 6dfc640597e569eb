import type { Sentence } from '../../../../kernel/describe';
import type { ProcessId } from '../../../../kernel/ids';
import type { Facts } from '../../../../kernel/protocol';
import type { Claim, WhatIf } from '../../../../kernel/story';
import { isRunning, nameIn, processOf } from '../../../../kernel/world';
import { claim, news } from '../../../shared/story';
import type { CommitPast } from './course';
import { say } from './parts';

/** A claim and its reason, which has the same values. */
export function claimOf(
  id: string,
  values: Facts,
  more: Partial<Claim> & { readonly why?: string | null } = {},
): Claim {
  const { why = `${id}.because`, ...rest } = more;
  return claim(say(`claim.${id}`, values), news, {
    because: why === null ? null : say(`claim.${why}`, values),
    ...rest,
  });
}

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
