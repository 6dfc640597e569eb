import { createRoot } from 'react-dom/client';
import { loadTexts } from '../../engine/i18n/load-texts';
import { createTranslator } from '../../engine/i18n/translator';
import { WordsContext } from '../../engine/i18n/use-words';
import type { Code } from '../../engine/kernel/code';
import type { Carrier } from '../../engine/lessons/carrier';
import { ConsentDialog } from '../../features/own-rule/ui/consent-dialog';
import type { PageStore } from '../../state/page/contract';

/** Resolves when the dialog closes. It has its own root, because a link asks before the page has rendered. */
export async function askConsent(page: PageStore, code: Code, carrier: Carrier | null): Promise<void> {
  const { language } = page.getState();
  await loadTexts(language);
  const host = document.body.appendChild(document.createElement('div'));
  const root = createRoot(host);
  await new Promise<void>((close) =>
    root.render(
      <WordsContext value={createTranslator(language)}>
        <ConsentDialog code={code} carrier={carrier} onClose={close} />
      </WordsContext>,
    ),
  );
  root.unmount();
  host.remove();
}
