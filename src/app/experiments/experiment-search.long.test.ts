import { expect, it } from 'vitest';
import { experimentIds } from '../../engine/experiments/chart-spec';
import { languages } from '../../engine/i18n/languages';
import { createTranslator } from '../../engine/i18n/translator';
import { ask } from '../../features/search/model/shipped-fixture';

it.each(languages)('the search finds each experiment by its question in %s', (language) => {
  for (const id of experimentIds) {
    const found = ask(createTranslator(language)(`experiments.${id}.question`)).slice(0, 3);
    expect(found.map((each) => each.id)).toContain(`overview-experiment-${id}`);
  }
});
