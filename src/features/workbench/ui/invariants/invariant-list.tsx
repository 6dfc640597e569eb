import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { usePlayer } from '../../../../state/player/use-player';
import { InvariantSign } from '../../../../ui/panels/invariant-sign';
import { timeText } from '../../../../ui/panels/time-text';
import { ComparedFacts, FactList } from '../why/fact-list';
import type { InvariantState } from './invariant-states';

/** What each property says, its source, and its counterexample if it is broken. */
export function InvariantList({ states }: { readonly states: readonly InvariantState[] }): JSX.Element {
  const t = useWords();
  const seekStep = usePlayer((state) => state.seekStep);
  const texts = usePlayer((state) => state.entry.portrait.catalogue);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: users must be able to scroll with keys
    <ul tabIndex={0} aria-label={t('invariants.title')}>
      {states.map(({ id, source, broken }) => (
        <li key={id} className={broken === null ? undefined : 'is-broken'}>
          <InvariantSign holds={broken === null} />
          <b>{t(`${texts}.invariant.${id}.name`)}</b>
          <p>{t(`${texts}.invariant.${id}`)}</p>
          {broken === null ? null : (
            <>
              <button type="button" className="text-link" onClick={() => seekStep(broken.step)}>
                {t('invariants.seek', { time: timeText(broken.at) })}
              </button>
              <FactList facts={broken.facts} />
              <ComparedFacts facts={broken.facts} />
            </>
          )}
          <p className="invariant-source">{source}</p>
        </li>
      ))}
    </ul>
  );
}
