import type { JSX } from 'react';
import { LogsDialog } from '../add-ons/logs/page/logs-dialog';
import { loadLogTexts } from '../add-ons/logs/page/texts';
import type { PageStore } from '../page/contract';
import { loadProtocols } from './registry';

export async function realLogsOver(page: PageStore): Promise<() => JSX.Element> {
  const [registry] = await Promise.all([loadProtocols(page), loadLogTexts(page.getState().language)]);
  return () => <LogsDialog registry={registry} />;
}
