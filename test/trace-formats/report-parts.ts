import { fromMarkdown } from 'mdast-util-from-markdown';

/** The cells of each row that tells a step. */
export const stepRowsOf = (report: string): readonly (readonly string[])[] =>
  report
    .split('\n')
    .filter((line) => /^\| \d+(–\d+)? \| \d/.test(line))
    .map((line) => line.slice(2, -2).split(' | '));

/** The block of code that ends a report. */
export function scenarioOf(report: string): string {
  const block = fromMarkdown(report.slice(report.indexOf('\n```'))).children.at(-1);
  if (block?.type !== 'code') throw new Error('a report ends with its scenario');
  return block.value;
}
