import { type JSX, use, useLayoutEffect, useRef, useState } from 'react';
import { preinit } from 'react-dom';
import { useWords } from '../../../../engine/i18n/use-words';
import { useLoaded } from '../../../../ui/late/use-loaded';
import { LecturePhrases } from './lecture-phrases';

type Library = typeof import('./typeset');
let loaded: Library | null = null;

/** After this, a formula is complete in its first frame, as paper needs it. */
export async function loadFormulas(): Promise<Library> {
  loaded = await import('./typeset');
  preinit(loaded.styles, { as: 'style', precedence: 'formulas' });
  await loaded.fontLoaded;
  return loaded;
}

/** It stays TeX until the library has arrived, and if it has a mistake. */
export function Formula({ tex, isDisplay }: { readonly tex: string; readonly isDisplay: boolean }): JSX.Element {
  const t = useWords();
  const library = useLoaded(loadFormulas).data ?? loaded;
  const lecture = use(LecturePhrases);
  const element = useRef<HTMLSpanElement>(null);
  const [mistake, setMistake] = useState<string | null>(null);
  useLayoutEffect(() => {
    if (library !== null && element.current !== null)
      setMistake(library.typeset(tex, element.current, isDisplay, lecture));
  }, [library, tex, isDisplay, lecture]);
  return (
    <span className="prose-formula" data-display={isDisplay || undefined}>
      <span ref={element} />
      {(library === null || mistake !== null) && `$${tex}$`}
      {mistake !== null && <small title={mistake}> {t('course.unshown.formula')}</small>}
    </span>
  );
}
