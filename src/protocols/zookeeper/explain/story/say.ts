import type { Sentence } from '../../../../engine/kernel/describe';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { claim, news } from '../../../shared/story';
import type { Claim, ClaimKind } from './kinds';

/** A text of the story. */
export const say = (id: string, values: Facts = {}): Sentence => ({ id: `zookeeper.story.${id}`, values });

/** A claim. Unless `more` has another reason, that is the text of the same name, with the same values. */
export const claimOf = (kind: ClaimKind, actor: ProcessId | null, values: Facts, more: Partial<Claim>): Claim => ({
  ...claim(kind, say(`claim.${kind}`, values), news, { actor, because: say(`because.${kind}`, values) }),
  ...more,
});
