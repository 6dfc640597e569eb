import type { StorySentence } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { unusual } from '../../../shared/key-sentences';
import { proved } from '../../../shared/proved';
import { claim, news } from '../../../shared/story';
import type { Claim, ClaimKind } from './kinds';

/** A text of the story. */
export const say = (id: string, values: Facts = {}): Sentence => ({ id: `zookeeper.story.${id}`, values });

/** A text that stays true after a broken assumption. */
export const fact = (id: string, values: Facts = {}): StorySentence => proved(say(id, values));

/** An unusual reason with a name, by which a key sentence can tell it in one line. */
export const surprise = (name: string, values: Facts = {}): StorySentence =>
  unusual(say(`because.${name}`, values), name);

/** The same for a reason that is proved. */
export const surprisingFact: typeof surprise = (name, values) => unusual(fact(`because.${name}`, values), name);

/** A claim. Unless `more` has another reason, that is the text of the same name, with the same values. */
export const claimOf = (kind: ClaimKind, actor: ProcessId | null, values: Facts, more: Partial<Claim>): Claim => ({
  ...claim(kind, say(`claim.${kind}`, values), news, { actor, because: say(`because.${kind}`, values) }),
  ...more,
});

/** The same, if the reason of that name is proved. */
export const factClaim: typeof claimOf = (kind, actor, values, more) =>
  claimOf(kind, actor, values, { because: fact(`because.${kind}`, values), ...more });
