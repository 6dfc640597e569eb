import type { ComponentType } from 'react';
import { loadExperimentTexts } from '../engine/i18n/load-experiment-texts';
import { useWords } from '../engine/i18n/use-words';
import type { PageStore } from '../state/page/contract';
import type { RouteTo } from '../state/page/route';
import { addressOf } from '../state/page/routes';
import { useHeading } from '../ui/screen/use-heading';
import { WaitingScreen } from '../ui/screen/waiting-screen';
import { loadOverviews } from './protocol-parts';
import { loadProtocols } from './registry';

/** The screen of the tables that compare many runs. */
export async function tableOver(page: PageStore): Promise<ComponentType<RouteTo<'table'>>> {
  // The table of costs lists the experiments.
  const [registry] = await Promise.all([loadProtocols(page), loadExperimentTexts(page.getState().language)]);
  const overviews = await loadOverviews(registry);
  // biome-ignore lint/correctness/noComponentHookFactories: made once, when its code loads
  return function Table(route) {
    const t = useWords();
    const table = overviews.find(({ address }) => address === addressOf(route));
    useHeading(table ? t(table.labelId) : null);
    if (table?.component) return <table.component registry={registry} />;
    return (
      <WaitingScreen>
        <p role="alert">{t('costs.missing')}</p>
      </WaitingScreen>
    );
  };
}
