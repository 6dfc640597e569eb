import { useWords } from '../../../engine/i18n/use-words';
import type { Workshop } from '../../../state/page/compare/second-run';
import { type Opening, openFinding } from '../../../state/page/open-finding';
import { usePageStore } from '../../../state/page/use-page';

export function useOpenFinding(workshop: Workshop): (opening: Opening) => void {
  const page = usePageStore();
  const t = useWords();
  return (opening) => openFinding(page, opening, workshop, t);
}
