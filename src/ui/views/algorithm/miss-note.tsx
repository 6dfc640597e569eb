import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { nameIn } from '../../../engine/kernel/world';
import { currentTrace } from '../../../engine/runs/selectors';
import { watchedProcess } from '../../../state/player/acts/targets';
import { usePlayer } from '../../../state/player/use-player';
import { Button } from '../../controls';
import type { Miss } from './use-stepping';

/** Says that no later step is the one asked for. `onLeave` is called if the user goes to an earlier one. */
export function MissNote({ miss, onLeave }: { readonly miss: Miss; readonly onLeave?: () => void }): JSX.Element {
  const t = useWords();
  const name = usePlayer((state) => {
    const process = watchedProcess(state);
    return process === null ? null : nameIn(currentTrace(state), process);
  });
  const goBack = (): void => {
    miss.goToFirst?.();
    onLeave?.();
  };
  return (
    <p className="algorithm-miss" role="alert">
      {t(miss.place === null ? 'algorithm.miss.step' : 'algorithm.miss.line', { name, isNarrowed: name !== null })}
      {miss.goToFirst && (
        <Button kind="primary" onClick={goBack}>
          {t('algorithm.miss.first')} ›
        </Button>
      )}
      <Button kind="primary" aria-label={t('app.close')} onClick={miss.dismiss}>
        ✕
      </Button>
    </p>
  );
}
