import { expect, it } from 'vitest';
import { shortenLicences } from './shorten-licences.mjs';

const terms = 'Permission is hereby granted, free of charge.\n\nTHE SOFTWARE IS PROVIDED "AS IS".';
const list = (...sections) => sections.map(([title, text]) => `## ${title}\n\n${text}\n`).join('\n');
const first = ['a (MIT)', `Copyright A\n\n${terms}`];

it('repeated terms become a reference, however their lines break, and each copyright stays', () => {
  const long = list(first, ['b (CC0)', 'No terms.'], ['c (MIT)', `Copyright C\n\n${terms.replace(', ', ',\r\n')}`]);
  expect(shortenLicences(long)).toBe(
    list(first, ['b (CC0)', 'No terms.'], ['c (MIT)', 'Copyright C\n\nThe terms are those of a (MIT) above.']),
  );
});

it('terms with another word or with an addition stay whole', () => {
  const long = list(first, ['b', terms.replace('free', 'not free')], ['c', `${terms}\n\nParts are by D.`]);
  expect(shortenLicences(long)).toBe(long);
});
