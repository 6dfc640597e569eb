import type { JSX } from 'react';
import type { Translate } from '../../../../engine/i18n/translator';
import { useWords } from '../../../../engine/i18n/use-words';
import type { Facts } from '../../../../engine/kernel/protocol';
import { currentTrace } from '../../../../engine/runs/selectors';
import { ownName } from '../../../../engine/story/own-name';
import { usePlayer } from '../../../../state/player/use-player';
import { compareFacts } from './compare-facts';

interface FactsProps {
  readonly facts: Facts;
}

function useFacts(facts: Facts) {
  const t = useWords();
  const trace = usePlayer(currentTrace);
  const { portrait } = usePlayer((state) => state.entry);
  return {
    ...compareFacts(portrait.readable(facts, trace)),
    nameOf: (key: string) => ownName(t, portrait, `fact.${key}`),
  };
}

/** The values of a decision or of a broken invariant that are not compared with others. */
export function FactList({ facts }: FactsProps): JSX.Element | null {
  const t = useWords();
  const { others, nameOf } = useFacts(facts);
  if (others.length === 0) return null;
  return (
    <dl className="fact-list">
      {others.map(([key, value]) => (
        <div key={key}>
          <dt>{nameOf(key)}</dt>
          <dd>{factText(value, t)}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The values of another process next to its own. */
export function ComparedFacts({ facts }: FactsProps): JSX.Element | null {
  const t = useWords();
  const { compared, nameOf } = useFacts(facts);
  if (compared.length === 0) return null;
  return (
    <table>
      <thead>
        <tr>
          <td />
          <th scope="col">{t('why.theirs')}</th>
          <th scope="col">{t('why.own')}</th>
        </tr>
      </thead>
      <tbody>
        {compared.map(({ key, theirs, own }) => (
          <tr key={key}>
            <th scope="row">{key === '' ? '' : nameOf(key)}</th>
            <td>{factText(theirs, t)}</td>
            <td>{factText(own, t)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function factText(value: Facts[string], t: Translate): string {
  if (value === null || value === undefined) return t('why.none');
  if (typeof value === 'boolean') return t(value ? 'why.yes' : 'why.no');
  if (typeof value === 'object') return value.length === 0 ? t('why.none') : value.join(', ');
  return String(value);
}
