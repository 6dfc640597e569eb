import type { Finding } from '../../../../engine/contract/describe';
import type { StorySentence } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts, RuleId } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { World } from '../../../../engine/kernel/world';
import { proved } from '../../../shared/proved';
import { claim, news } from '../../../shared/story';
import type { Raft } from '../../model/state';
import type { Claim, ClaimKind } from './kinds';

export const say = (id: string, values: Facts = {}): Sentence => ({ id: `raft.story.${id}`, values });

/** A text that stays true after a broken assumption. */
export const fact = (id: string, values: Facts = {}): StorySentence => proved(say(id, values));

/** The part of a claim that says what has happened. */
export const saying = (
  kind: ClaimKind,
  actor: ProcessId | null,
  values: Facts,
): Pick<Claim, 'kind' | 'actor' | 'says'> => ({
  kind,
  actor,
  says: say(`claim.${kind}`, values),
});

export const claimOf = (kind: ClaimKind, actor: ProcessId | null, values: Facts, more: Partial<Claim>): Claim => ({
  ...claim(kind, say(`claim.${kind}`, values), news, { actor }),
  ...more,
});

/** Names the rule that the user has turned off, if it is exactly one. */
export const ruleOff = ([rule, ...others]: readonly RuleId[]): Sentence | null =>
  rule === undefined || others.length > 0 ? null : say('because.ruleOff', { rule });

/** With a count, the page can join the sentences about several servers. */
export const finding = (id: string, values: Facts): Finding => findingOf(say(id, { ...values, count: 1 }));

/** A sentence as a part of an answer. */
export const findingOf = (sentence: Sentence, holds: boolean | null = null): Finding => ({
  sentence,
  holds,
  count: null,
  step: null,
});

/** The value for a sentence that counts voters. It may call them servers only if every server votes. */
export const amongVoters = (
  servers: readonly unknown[],
  voters: readonly ProcessId[],
): { readonly hasNonVoters?: true } => (voters.length < servers.length ? { hasNonVoters: true } : {});

/** The value for a sentence that calls the election timeout random. */
export const fixedTimeout = ({ setup: { config } }: World<Raft>): { readonly isFixed?: true } =>
  config.electionTimeout[0] === config.electionTimeout[1] ? { isFixed: true } : {};
