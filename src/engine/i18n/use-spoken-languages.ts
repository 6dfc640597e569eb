import { useEffect, useState } from 'react';
import { type LanguageTag, languages } from './languages';
import { loadTexts } from './load-texts';

/** The languages whose texts have loaded. This requests the others, and leaves them out until they load. */
export function useSpokenLanguages(): readonly LanguageTag[] {
  const [spoken, setSpoken] = useState<readonly LanguageTag[]>([]);
  useEffect(() => {
    let isWanted = true;
    void loadLanguages().then((loaded) => {
      if (isWanted) setSpoken(loaded);
    });
    return () => {
      isWanted = false;
    };
  }, []);
  return spoken;
}

/** Loads the texts of all languages, and returns those for which that has worked. */
export async function loadLanguages(): Promise<readonly LanguageTag[]> {
  const results = await Promise.allSettled(languages.map((language) => loadTexts(language).then(() => language)));
  return results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
}
