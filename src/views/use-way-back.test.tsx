import { expect, it } from 'vitest';
import { languages } from '../i18n/languages';
import { hasText } from '../i18n/translator';
import { placeInFragment } from '../page/course-address';
import { createPage } from '../page/create-page';
import { playerOf } from '../player/player-fixture';
import { markupIn } from './page-fixture';
import { useWayBack } from './use-way-back';

const page = createPage(playerOf('---\nservers: 3\n---\n'));
const Label = () => useWayBack()?.labelId;

function labelOfWayTo(dialog, more = {}): string {
  const { where, go } = page.getState();
  go({ origin: { scenario: where.scenario, dialog, ...more } });
  return markupIn(page, <Label />);
}

it('names the dialog that has opened the run', () => {
  const ids = ['study', 'overview-check-rules', 'overview-costs'];
  expect(ids.map((id) => labelOfWayTo({ id }))).toEqual(['study.back', 'check.back', 'costs.back']);
  expect(labelOfWayTo({ id: 'overview-own' }, { backId: 'own.back' })).toBe('own.back');
});

it.each(languages)(
  'has a text in %s for every place of the course, because the search opens runs there',
  (language) => {
    const places = 'course runs systems teach class join misses lesson edit lecture revise question background';
    const labels = places
      .split(' ')
      .map((place) => labelOfWayTo({ id: 'course', course: placeInFragment(`#${place}`) }));
    expect(new Set(labels).size).toBe(labels.length);
    expect(labels.filter((id) => !hasText(language, id))).toEqual([]);
  },
);
