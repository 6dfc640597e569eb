import type { Translate } from '../../../i18n/translator';
import type { Sentence } from '../../../kernel/describe';
import { isToken, type Place, type Token } from '../../../kernel/story';
import { statusOf } from './card-memory';

/** The card in words, for a screen reader: its role, and what is on its disk. */
export function describeCard(name: string, place: Place, words: Translate): string {
  const card = [name, describeStatus(place, words)].filter((part) => part !== '').join(' ');
  const disk = describeDisk(place, words);
  return disk.length === 0 ? card : words('story.stage.card', { card, disk });
}

/** What is on disk and in the log, such as "epoch 1" and "1.1", or "1.1 /a" in full. */
export function describeDisk(
  { kept, cells }: Pick<Place, 'kept' | 'cells'>,
  words: Translate,
  isFull = false,
): readonly string[] {
  const log = cells.flatMap(({ label: name, committed, writes, where }) => {
    const label = isFull && writes !== undefined ? `${name} ${writes}` : name;
    if (where === 'memory' && !isFull) return words('story.stage.unsaved', { label });
    return where === 'missing' ? [] : committed ? label : words('story.stage.uncommitted', { label });
  });
  return [...(kept ?? []).map((part) => say(part, words)), ...log];
}

/** What the card says about memory, such as "follows S5". */
export function describeStatus(place: Place, words: Translate): string {
  const { word, rest } = statusOf(place);
  return [...(word === null ? [] : [word]), ...rest].map((part) => say(part, words)).join(' ');
}

const say = (part: Sentence | Token, words: Translate): string =>
  isToken(part) ? part.label : words(part.id, part.values);
