import { type ReactNode, use } from 'react';
import { LanguageContext } from '../../engine/i18n/use-words';
import { languageOf } from '../../engine/text/language-of';

/** Gives the attribute `lang` for an element with a user's text, so that a screen reader takes the right voice. */
export function useLanguageOf(): (text: string, stated?: string) => string | undefined {
  const language = use(LanguageContext);
  return (text, stated) => languageOf(text, language, stated);
}

interface InLanguageProps {
  readonly text: string;
  /** The same text with its styles. */
  readonly children?: ReactNode;
}

/** A user's text among ours. It gets an element only if its language is not that of the page. */
export function InLanguage({ text, children = text }: InLanguageProps): ReactNode {
  const lang = useLanguageOf()(text);
  return lang === undefined ? children : <span lang={lang}>{children}</span>;
}
