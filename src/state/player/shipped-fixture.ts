import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { shippedScenarios } from '../../cli/shipped';
import { inCourse } from './in-course';
import { sourceOf } from './source-fixture';

const shipped = shippedScenarios().map(({ id, path }) => ({
  folder: dirname(path),
  source: sourceOf(id, readFileSync(path, 'utf8')),
}));
/** The shipped scenarios in the order of the page. The search takes the first of equal hits. */
export const shippedInCourse = [...new Set(shipped.map(({ folder }) => folder))].flatMap((home) => {
  // No file may import a computed name, and this one has nothing but the names of the groups.
  const groups = readFileSync(join(home, 'groups.ts'), 'utf8').match(/(?<=')[\w-]+(?=')/g) ?? [];
  return shipped.flatMap(({ folder, source }) => (folder === home ? source : [])).toSorted(inCourse(groups));
});
