import type { ComponentType } from 'react';
import { loadDecidedTexts } from '../../engine/i18n/load-decided-texts';
import { startJob } from '../../features/check/client';
import { CheckerDialog } from '../../features/check/ui/checker-dialog';
import type { Checker } from '../../features/check/ui/checker-ports';
import type { PageStore } from '../../state/page/contract';
import type { RouteTo } from '../../state/page/route';
import { browserClock } from '../../ui/hooks/browser-clock';
import { loadModels } from '../protocol-parts';
import { loadProtocols } from '../registry';

export async function checkOver(page: PageStore): Promise<ComponentType<RouteTo<'check'>>> {
  const [registry] = await Promise.all([loadProtocols(page), loadDecidedTexts(page.getState().language)]);
  const models = await loadModels(registry);
  const checker: Checker = { registry, models, start: startJob, clock: browserClock(window) };
  return ({ id }) => <CheckerDialog id={id} checker={checker} />;
}
