import type { StorySentence, Token } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn } from '../../../../engine/kernel/world';
import { proved } from '../../../shared/proved';

/** A text of the story. */
export const say = (id: string, values: Facts = {}): Sentence => ({ id: `atomic-commit.story.${id}`, values });

/** A text that stays true after a broken assumption. */
export const fact = (id: string, values: Facts = {}): StorySentence => proved(say(id, values));

/**
 * The values for a list of names. English joins two names with "and" and counts more than two, so each text also gets the
 * first two names and the number.
 */
export const namesFor = <K extends string>(world: Parameters<typeof nameIn>[0], key: K, ids: readonly ProcessId[]) =>
  ({
    [key]: ids.map((id) => nameIn(world, id)),
    [`${key}Count`]: ids.length,
    [`${key}1`]: ids[0] === undefined ? '' : nameIn(world, ids[0]),
    [`${key}2`]: ids[1] === undefined ? '' : nameIn(world, ids[1]),
  }) as Readonly<Record<K, readonly string[]> & Record<`${K}Count`, number> & Record<`${K}1` | `${K}2`, string>>;

export const token = (form: Token['form'], label: string, more: Partial<Token> = {}): Token => ({
  ...{ form, label, era: 'none', final: false, wave: '' },
  ...more,
});

/** A message with the decision looks like the record that it leaves on a disk. */
export const decisionToken = (decision: 'commit' | 'abort'): Token =>
  token('entry', decision, { era: decision, final: true });
export const precommitToken: Token = token('entry', 'PreCommit');
