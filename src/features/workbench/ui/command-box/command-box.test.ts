import { describe, expect, it } from 'vitest';
import { caretUnder } from '../../../../ui/panels/caret-under';
import { type Recall, recalled } from '../../../../ui/panels/recall';

describe('recalling lines', () => {
  const log = ['crash S1', 'heal', 'run 1s'];
  const start: Recall = { back: 0, draft: '' };

  it('goes back to the oldest line and stays there', () => {
    const lines: string[] = [];
    let found = { line: 'cra', recall: start };
    for (let i = 0; i < 4; i++) {
      found = recalled(found.recall, found.line, log, 1);
      lines.push(found.line);
    }
    expect(lines).toEqual(['run 1s', 'heal', 'crash S1', 'crash S1']);
  });

  it('returns to the unfinished line', () => {
    const once = recalled(start, 'cra', log, 1);
    const twice = recalled(once.recall, once.line, log, 1);
    const back = recalled(twice.recall, twice.line, log, -1);
    expect(back.line).toBe('run 1s');
    expect(recalled(back.recall, back.line, log, -1).line).toBe('cra');
    expect(recalled(start, 'cra', log, -1).line).toBe('cra');
  });

  it('does nothing if the log is empty', () => {
    expect(recalled(start, 'cra', [], 1).line).toBe('cra');
  });
});

describe('the caret', () => {
  it('is under the wrong word', () => {
    expect(caretUnder('crash S9 now', 7, 'S9')).toBe('      ^^');
  });

  it('is after the end of the line if a word is missing', () => {
    expect(caretUnder('crash', 6, '')).toBe('     ^');
    expect(caretUnder('crash', 60, '')).toBe('     ^');
  });

  it('keeps tabs, and stays within the line', () => {
    expect(caretUnder('\tcrash S9', 8, 'S9 and more')).toBe('\t      ^^');
  });
});
