import { stripVTControlCharacters } from 'node:util';

/** How Vitest and Playwright mark a test that has passed. Playwright writes "ok" in some terminals of Windows. */
const passedMark = /^\s+(?:✓|ok) /;

/**
 * Returns a reader for the output of a test runner. It counts the tests that pass, and prints all other lines.
 * @type {(print: (line: string) => void, count: () => void) => (output: string) => void}
 */
export function withoutPassedTests(print, count) {
  let unfinished = '';
  return (output) => {
    const lines = (unfinished + output).split('\n');
    unfinished = lines.pop() ?? '';
    for (const line of lines.map(stripVTControlCharacters)) {
      if (passedMark.test(line)) count();
      else if (line.trim() !== '') print(line);
    }
  };
}
