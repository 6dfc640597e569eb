import { readFileSync } from 'node:fs';
import type { LanguageTag } from '../engine/i18n/languages';
import { createTranslator } from '../engine/i18n/translator';
import { coversIn } from '../engine/questions/study-file';
import { cutScenario } from '../engine/scenario/front-matter';
import { shippedIn } from './shipped';
import { sourceOf } from './study-files';

/** An item of the checklist, and the files whose `covers` name it. */
export interface Covered {
  readonly id: string;
  readonly about: string;
  readonly shownIn: readonly string[];
  /** Where else the project shows it, or why it does not. */
  readonly remark: string;
}

const folders = { scenarios: 'run', questions: 'question', background: 'page' } as const;

/** The ids that the shipped files name, each with its file. */
export const claims = (): readonly { readonly id: string; readonly by: string }[] =>
  (['scenarios', 'questions', 'background'] as const).flatMap((folder) =>
    shippedIn(folder).flatMap((file) => {
      const cut = cutScenario(sourceOf(file));
      return (cut.ok ? coversIn({ ...cut, file: file.id }) : []).map((id) => ({
        id,
        by: `${folders[folder]} ${file.id}`,
      }));
    }),
  );

export function coverage(): readonly Covered[] {
  const claimed = claims();
  const lines = readFileSync(new URL('checklist.txt', import.meta.url), 'utf8').split('\n');
  return lines
    .filter((line) => /^[^#\s]/.test(line))
    .map((line) => {
      const [id = '', about = '', remark = ''] = line.split(' | ');
      return { id, about, remark, shownIn: claimed.filter((claim) => claim.id === id).map(({ by }) => by) };
    });
}

/** A long list of runs says no more than its beginning. */
const mostShown = 6;

export function coverageText(language: LanguageTag): string {
  const items = coverage();
  const lines = items.map(({ id, about, shownIn, remark }) => {
    const more = shownIn.length > mostShown ? [`+${shownIn.length - mostShown}`] : [];
    const where = [...shownIn.toReversed().slice(0, mostShown), ...more].join(', ');
    return `${id.padEnd(9)} ${about}\n${[where, remark].flatMap((text) => (text === '' ? [] : `${' '.repeat(10)}${text}\n`)).join('')}`;
  });
  const left = items.filter(({ shownIn, remark }) => shownIn.length === 0 && !remark.startsWith('see ')).length;
  return `${lines.join('')}${createTranslator(language)('cli.coverage', { shown: items.length - left, all: items.length })}\n`;
}
