import type { JSX, ReactNode } from 'react';
import { useStore } from 'zustand';
import { LanguageContext, useWordsOf, WordsContext } from '../engine/i18n/use-words';
import type { PageStore } from '../state/page/contract';
import { PageProvider } from '../state/page/use-page';
import { useFieldLimits } from '../ui/hooks/use-field-limits';
import { AddOnsContext } from '../ui/views/add-ons';
import { ErrorBoundary } from './error-boundary';
import { addOnsOf } from './registry';

/** Gives the views their stores and their texts, and shows an error in their place. */
export function PageFrame({ page, children }: { readonly page: PageStore; readonly children: ReactNode }): JSX.Element {
  const language = useStore(page, (state) => state.language);
  const words = useWordsOf(language);
  useFieldLimits(words);
  return (
    <ErrorBoundary page={page}>
      <PageProvider page={page}>
        <WordsContext value={words}>
          <LanguageContext value={language}>
            <AddOnsContext value={addOnsOf}>{children}</AddOnsContext>
          </LanguageContext>
        </WordsContext>
      </PageProvider>
    </ErrorBoundary>
  );
}
