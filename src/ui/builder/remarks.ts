import { type Answers, impossibleStart } from '../../engine/contract/answers';
import type { Translate } from '../../engine/i18n/translator';
import { nameIn } from '../../engine/kernel/world';
import type { BuildOffer } from '../../engine/runs/start/cluster-draft';
import type { Mistake, ReadStart, Spot } from '../../engine/runs/start/read-start';

/** A mistake, or a reason why the state cannot occur. */
export interface Remark {
  readonly text: string;
  readonly spots: readonly Spot[];
}

/** The id of the element that shows the first remark. */
export const remarkId = 'start-remark';

export function remarksOn(
  { mistakes, result, seats }: ReadStart,
  { entry, form }: BuildOffer,
  answers: Answers | undefined,
  t: Translate,
): readonly Remark[] {
  const placeOf = ({ name, key, index }: Mistake): string => {
    if (name === null) return key;
    if (index !== null) return t('builder.entryOf', { name, index });
    const field = seats.find((seat) => seat.name === name)?.group?.fields.find((each) => each.key === key);
    return t('builder.fieldOf', { name, label: field === undefined ? key : t(field.label) });
  };
  if (mistakes.length > 0 || result === null || result.setup.code)
    return mistakes.map((mistake) => ({ text: mistakeText(placeOf(mistake), mistake, t), spots: [mistake] }));
  return impossibleStart(entry, answers, result.setup).map(({ reason, cells }) => ({
    text: t('builder.impossible', { reason: t(reason) }),
    spots: cells.map(({ process, slot }) => ({
      name: nameIn(result, process),
      key: form.board?.log?.key ?? '',
      index: slot + 1,
    })),
  }));
}

export const mistakeText = (
  place: string,
  { found, expected }: Pick<Mistake, 'found' | 'expected'>,
  t: Translate,
): string => t('builder.mistake', { place, found: found.slice(0, 40), isMissing: found === '', expected: t(expected) });

/** The remarks on one field, by the index of the entry. A field that is no log has null. */
export const remarksAt = (remarks: readonly Remark[], name: string, key: string): ReadonlyMap<number | null, string> =>
  new Map(
    remarks.flatMap(({ text, spots }) =>
      spots.filter((spot) => spot.name === name && spot.key === key).map(({ index }) => [index, text] as const),
    ),
  );
