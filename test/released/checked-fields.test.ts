import { describe, expect, it } from 'vitest';
import {
  checkedInBrowser,
  checkedInNode,
  dividedFiles,
  expectationsOf,
  samplesForBrowser,
} from '../../scripts/release/checked-fields';
import { releases, samplesOf } from '../../scripts/release/samples';

const keyOf = (release, sample) => JSON.stringify([release.name, sample]);

function uncheckedFields(file, sample, isInBrowser) {
  const checked = [...checkedInNode(file, sample), ...(isInBrowser ? checkedInBrowser(file, sample) : [])];
  return expectationsOf(file, sample).filter((field) => !checked.includes(field));
}

describe('Node or the browser checks', () => {
  it.each(dividedFiles)('every field of every sample in %s.json', (file) => {
    const inBrowser = new Set(samplesForBrowser(file).map(({ release, sample }) => keyOf(release, sample)));
    const unchecked = releases().flatMap((release) =>
      samplesOf(release, file).flatMap((sample, i) =>
        uncheckedFields(file, sample, inBrowser.has(keyOf(release, sample))).map(
          (field) => `${field} of sample ${i + 1} in ${release.name}`,
        ),
      ),
    );
    expect(unchecked).toEqual([]);
  });
});

it('a field is unchecked if it is new, or if the browser alone knows it and does not open the sample', () => {
  const sample = { name: 'a', words: [], grades: [], colour: 'red' };
  expect(uncheckedFields('study', sample, true)).toEqual(['colour']);
  expect(uncheckedFields('study', sample, false)).toEqual(['grades', 'colour']);
});

it('the browser opens the pairs of the oldest and the newest release that have any', () => {
  const hasPair = (release) => samplesOf(release, 'links').some(({ shows }) => shows.playheads.length === 2);
  const names = releases()
    .filter(hasPair)
    .map(({ name }) => name);
  const pairs = samplesForBrowser('links').filter(({ sample }) => sample.shows.playheads.length === 2);
  expect(pairs.map(({ release }) => release.name)).toEqual([names[0], names.at(-1)]);
});

it('the releases are in the order of their versions', () => {
  const names = releases().map(({ name }) => name);
  expect(names.slice(0, 4)).toEqual(['e41f8297', 'e41f8297-scenarios', 'e41f8297-traces', '243f39a2']);
});
