import type { LanguageTag } from '../i18n/languages';
import { lateData } from '../views/late/late';
import type { Listing } from '../views/story/find/listing';
import { loadBuilt } from './built/load-built';

export const lateListing: (language: LanguageTag) => Promise<Listing> = lateData((language) =>
  loadBuilt(`listing-${language as LanguageTag}`),
);
