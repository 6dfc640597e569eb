import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { presenting } from '../../state/page/talk/presenting';
import { usePage } from '../../state/page/use-page';
import { FindDialog } from './find-dialog';

interface MissingProps {
  readonly children: JSX.Element;
}

/** Replaces a dialog that did not load. */
export const MissingDialog = ({ children }: MissingProps): JSX.Element => (
  <FindDialog id="early" title={useWords()('app.late.title')}>
    {children}
  </FindDialog>
);

/** Replaces the Workbench if it did not load. Closing it leads back to the page. */
export function MissingWorkbench({ children }: MissingProps): JSX.Element {
  const setWorkbench = usePage((page) => page.setWorkbench);
  return (
    <FindDialog id="early" title={useWords()('app.late.title')} onClose={() => setWorkbench(false)}>
      {children}
    </FindDialog>
  );
}

/** Replaces the presentation if it did not load. Closing it leads back to the page. */
export const MissingPresenter = ({ children }: MissingProps): JSX.Element => (
  <FindDialog id="early" title={useWords()('app.late.title')} onClose={presenting.leave}>
    {children}
  </FindDialog>
);
