import { useWords } from '../../../engine/i18n/use-words';
import type { Facts } from '../../../engine/kernel/protocol';

/** The texts of these panels and dialogs, by the end of their ids. */
export function usePanelWords(): (id: string, values?: Facts) => string {
  const t = useWords();
  return (id, values = {}) => t(`zookeeper.service.panel.${id}`, values);
}
