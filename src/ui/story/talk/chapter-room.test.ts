import { describe, expect, it } from 'vitest';
import { chaptersThatFit } from './chapter-room';

describe('chapters in one line', () => {
  const widths = [100, 100, 100, 100, 100, 100];

  it('are all there if they fit', () => {
    expect(chaptersThatFit(widths, 3, 600, 30)).toEqual({ from: 0, to: 6 });
  });

  it('keep the present one and leave room for the dots at both ends', () => {
    expect(chaptersThatFit(widths, 2, 360, 30)).toEqual({ from: 2, to: 5 });
    expect(chaptersThatFit(widths, 5, 360, 30)).toEqual({ from: 3, to: 6 });
    expect(chaptersThatFit(widths, 2, 50, 30)).toEqual({ from: 2, to: 3 });
  });

  it('can be none', () => {
    expect(chaptersThatFit([], -1, 600, 30)).toEqual({ from: 0, to: 0 });
  });
});
