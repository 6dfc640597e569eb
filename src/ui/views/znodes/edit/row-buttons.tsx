import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ZnodeChange } from '../../../../engine/kernel/znodes';
import { Button } from '../../../controls';
import { textWidth } from '../../../layout/text-width';
import { type PlacedRow, smallestText, type TreeLayout } from '../layout';
import { fontSize } from '../notes';

type Verb = ZnodeChange['verb'];

const verbs: readonly Verb[] = ['create', 'set', 'delete'];
const keys: Readonly<Record<Verb, string>> = { create: 'Insert', set: 'F2', delete: 'Delete' };

export const verbOfKey = (key: string): Verb | undefined => verbs.find((verb) => keys[verb] === key);

interface RowButtonsProps {
  readonly row: PlacedRow;
  readonly layout: TreeLayout;
  readonly isChosen: boolean;
  readonly isHovered: boolean;
  begin(verb: Verb): void;
}

/** The padding and the gap of a button, in ems. */
const around = 1.4;

/**
 * The buttons stand before the cells, or else in a line of their own. The root always has one, which shows that the tree can be changed.
 * Hovering must move neither a row nor that button, so it may cover cells instead.
 */
export function RowButtons({ row, layout, isChosen, isHovered, begin }: RowButtonsProps): JSX.Element | null {
  const t = useWords();
  const { scale, pitch, cellsLeft } = layout;
  const size = Math.max(smallestText, 0.75 * fontSize * scale);
  const endOf = (some: readonly Verb[]): number =>
    some.reduce(
      (end, verb) => end + textWidth(t(`znodes.verb.${verb}`), size, true) + around * size,
      row.nameEnd * scale,
    );
  const fits = (some: readonly Verb[]): boolean => endOf(some) <= cellsLeft * scale;
  const isRoot = row.parent === null;
  const all: readonly Verb[] = isRoot ? ['set', 'create'] : verbs;
  const offered: readonly Verb[] = isChosen || (isHovered && (!isRoot || fits(all))) ? all : isRoot ? ['create'] : [];
  if (offered.length === 0) return null;
  const width = Math.min(layout.width * scale, Math.max(cellsLeft * scale, endOf(offered)));
  const place = fits(offered) || !(isChosen || isRoot) ? { width, height: pitch * scale } : undefined;
  return (
    <div className="znodes-buttons" data-inline={place && true} style={{ fontSize: size, ...place }}>
      {offered.map((verb) => (
        <Button key={verb} aria-keyshortcuts={keys[verb]} onClick={() => begin(verb)}>
          {t(`znodes.verb.${verb}`)}
        </Button>
      ))}
    </div>
  );
}
