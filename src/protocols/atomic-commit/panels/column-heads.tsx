import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';

interface ColumnHeadsProps {
  /** The texts are `<words>.<name>` and, for the tooltip, `<words>.<name>.long`. */
  readonly words: string;
  readonly names: readonly string[];
}

export function ColumnHeads({ words, names }: ColumnHeadsProps): JSX.Element {
  const t = useWords();
  return (
    <>
      {names.map((name) => (
        <th key={name} scope="col" title={t(`${words}.${name}.long`)}>
          {t(`${words}.${name}`)}
        </th>
      ))}
    </>
  );
}
