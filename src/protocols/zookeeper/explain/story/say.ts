import type { Sentence } from '../../../../kernel/describe';
import type { Facts } from '../../../../kernel/protocol';
import type { Claim } from '../../../../kernel/story';
import { claim, news } from '../../../shared/story';

/** A text of the story. */
export const say = (id: string, values: Facts = {}): Sentence => ({ id: `zookeeper.story.${id}`, values });

/** A claim. Unless `more` has another reason, that is the text of the same name, with the same values. */
export const claimOf = (id: string, values: Facts, more: Partial<Claim>): Claim =>
  claim(say(`claim.${id}`, values), news, { because: say(`because.${id}`, values), ...more });
