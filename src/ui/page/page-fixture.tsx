import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { PageStore } from '../../state/page/contract';
import { PageProvider } from '../../state/page/use-page';

/** The markup of a view on this page. */
export const markupIn = (page: PageStore, view: ReactNode): string =>
  renderToStaticMarkup(<PageProvider page={page}>{view}</PageProvider>);
