import { createRoot } from 'react-dom/client';
import { createTranslator } from '../../engine/i18n/translator';
import { WordsContext } from '../../engine/i18n/use-words';
import type { PageStore } from '../../state/page/contract';
import { PageProvider } from '../../state/page/use-page';
import type { ProgressView } from '../hooks/with-progress';
import { Dialog } from './dialog';
import { Progress } from './progress';

/** The view for `withProgress`. It has its own root, because a link opens before the page has rendered. */
export function progressDialog(page: PageStore, titleId: string, cancel: () => void): ProgressView {
  const t = createTranslator(page.getState().language);
  const host = document.body.appendChild(document.createElement('div'));
  const root = createRoot(host);
  return {
    show: (share) =>
      root.render(
        <PageProvider page={page}>
          <WordsContext value={t}>
            <Dialog id="progress" title={t(titleId)} onClose={cancel}>
              <p className="field-row">
                <Progress label={t(titleId)} share={share} isWide onPress={cancel} />
              </p>
            </Dialog>
          </WordsContext>
        </PageProvider>,
      ),
    close() {
      root.unmount();
      host.remove();
    },
  };
}
