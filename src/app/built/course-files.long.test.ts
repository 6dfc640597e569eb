import { describe, expect, it } from 'vitest';
import { scenarioHomes } from '../../cli/shipped';
import { performLesson } from '../../engine/lessons/perform-lesson';
import { library } from '../../features/search/model/shipped-fixture';
import { packages } from '../../protocols/packages';
import { courseFiles } from './course-files';

const homes = scenarioHomes();
const files = JSON.parse(JSON.stringify(courseFiles(library, homes)));

/** The names of the packages that the page loads for these protocols. */
const packagesOf = (wanted) =>
  new Set(
    packages.flatMap(({ name, catalogue = name, protocols }) =>
      protocols.some((id) => wanted.includes(id)) ? [name, catalogue] : [],
    ),
  );

describe('the built file of a lesson', () => {
  it.each(files.outline.lessons)('$id needs all the protocols that it names, and no other', ({ id }) => {
    const { lesson, protocols, questions } = files[`lessons/${id}`];
    const loaded = packagesOf(protocols);
    const known = packages.flatMap((each) => (loaded.has(each.name) ? each.protocols : []));
    const performed = performLesson(lesson, {
      entries: library.entries.filter(({ protocol }) => known.includes(protocol.id)),
      scenarios: library.scenarios.filter((each) => loaded.has(homes.get(each.id))),
      questions,
    });
    expect(performed.problem).toBeUndefined();
    const shown = performed.value.stops.flatMap(({ stretch, second = stretch }) => [stretch, second]);
    expect(loaded).toEqual(packagesOf(shown.map(({ entry }) => entry.protocol.id)));
  });
});
