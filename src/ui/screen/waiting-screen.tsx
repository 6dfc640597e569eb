import type { JSX, ReactNode } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { factsOf } from '../../state/page/routes';
import { usePage } from '../../state/page/use-page';
import { Header } from '../header/header';
import { useMeasures } from '../layout/measures';
import { MeasuresContext } from '../layout/use-story';
import './waiting-screen.css';

/** The head and the title of a screen that has not loaded. `children` say why, if it has failed. */
export function WaitingScreen({ children }: { readonly children?: ReactNode }): JSX.Element {
  const measures = useMeasures(false);
  return (
    <MeasuresContext value={measures}>
      <div className="story waiting-screen" data-kind={measures.kind}>
        <Header />
        <main>
          <WaitingTitle>{children}</WaitingTitle>
        </main>
      </div>
    </MeasuresContext>
  );
}

interface WaitingTitleProps {
  /** It replaces the title of the route. */
  readonly title?: string | null;
  readonly children?: ReactNode;
}

export function WaitingTitle({ title, children }: WaitingTitleProps): JSX.Element {
  const t = useWords();
  const titleId = usePage(({ where }) => factsOf(where.route).titleId);
  return (
    <div className="waiting-title" data-testid="waiting">
      <strong>{title ?? (titleId && t(titleId))}</strong>
      {children ?? <p role="status">{t('app.late.loading')}</p>}
    </div>
  );
}
