import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { Button } from '../../../controls';
import { type PlacedButtons, type Verb, verbs } from './place-buttons';

const keys: Readonly<Record<Verb, string>> = { create: 'Insert', set: 'F2', delete: 'Delete' };

export const verbOfKey = (key: string): Verb | undefined => verbs.find((verb) => keys[verb] === key);

interface RowButtonsProps {
  readonly buttons: PlacedButtons;
  begin(verb: Verb): void;
}

export function RowButtons({ buttons: { offered, size, place }, begin }: RowButtonsProps): JSX.Element {
  const t = useWords();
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
