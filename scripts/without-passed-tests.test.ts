import { expect, it } from 'vitest';
import { withoutPassedTests } from './without-passed-tests.mjs';

it('counts passed tests and prints the rest, wherever the output is cut', () => {
  const output = ' \x1b[32m✓\x1b[39m opens\n\n × closes\nExpected: 1\n  ok 3 scrolls\n ↓ stops [needs a shell]\n';
  for (let cut = 0; cut < output.length; cut++) {
    const seen = [];
    const read = withoutPassedTests(
      (line) => seen.push(line),
      () => seen.push(true),
    );
    read(output.slice(0, cut));
    read(output.slice(cut));
    expect(seen).toEqual([true, ' × closes', 'Expected: 1', true, ' ↓ stops [needs a shell]']);
  }
});
