import type { ComponentType } from 'react';
import type { PageStore } from '../../page/contract';
import type { RouteTo } from '../../page/route';
import { CheckerDialog } from '../../views/checker/checker-dialog';
import type { Checker } from '../../views/checker/checker-ports';
import { browserClock } from '../browser-clock';
import { loadModels } from '../protocol-parts';
import { loadProtocols } from '../registry';
import { startJob } from './client';

export async function checkOver(page: PageStore): Promise<ComponentType<RouteTo<'check'>>> {
  const registry = await loadProtocols(page);
  const models = await loadModels(registry);
  const checker: Checker = { registry, models, start: startJob, clock: browserClock(window) };
  return ({ id }) => <CheckerDialog id={id} checker={checker} />;
}
