import type { JSX } from 'react';
import { LogsDialog } from '../features/real-logs/ui/logs-dialog';
import { loadLogTexts } from '../features/real-logs/ui/texts';
import type { PageStore } from '../state/page/contract';
import { loadProtocols } from './registry';

export async function realLogsOver(page: PageStore): Promise<() => JSX.Element> {
  const [registry] = await Promise.all([loadProtocols(page), loadLogTexts(page.getState().language)]);
  return () => <LogsDialog registry={registry} />;
}
