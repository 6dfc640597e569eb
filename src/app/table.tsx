import type { ComponentType } from 'react';
import { useWords } from '../i18n/use-words';
import type { PageStore } from '../page/contract';
import type { RouteTo } from '../page/route';
import { addressOf } from '../page/routes';
import { useHeading } from '../views/screen/use-heading';
import { WaitingScreen } from '../views/screen/waiting-screen';
import { loadOverviews } from './protocol-parts';
import { loadProtocols } from './registry';

/** The screen of the tables that compare many runs. */
export async function tableOver(page: PageStore): Promise<ComponentType<RouteTo<'table'>>> {
  const registry = await loadProtocols(page);
  const overviews = await loadOverviews(registry);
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
