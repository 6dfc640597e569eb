import type { LanguageTag } from '../engine/i18n/languages';
import type { Listing } from '../features/search/ui/listing';
import { lateData } from '../ui/late/late';
import { loadBuilt } from './built/load-built';

export const lateListing: (language: LanguageTag) => Promise<Listing> = lateData((language) =>
  loadBuilt(`listing-${language as LanguageTag}`),
);
