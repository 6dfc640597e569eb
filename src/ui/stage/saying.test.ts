import { describe, expect, it } from 'vitest';
import { measure } from '../layout/measures';
import { sayingBeside, sayingOf } from './saying';

const laptop = measure({ width: 1440, height: 900 }, false);
const phone = measure({ width: 390, height: 844 }, false);

describe('the claim', () => {
  it('has its full size if it keeps to its limit', () => {
    const longest = 'Nobody has heard A for four seconds. The lock goes to B.';
    expect(sayingOf(longest, '', laptop).claimFit).toBe('full');
    expect(sayingOf('4 秒没收到 A 的心跳，锁归 B。只剩 2 台。', '', laptop).claimFit).toBe('full');
  });

  it('shrinks before it takes a second line', () => {
    const note = 'All four logs are equal, so the largest id among the living wins';
    expect(sayingOf(`${note} this time`, '', laptop).claimFit).toBe('small');
    expect(sayingOf(`${note}. ${note}`, '', laptop).claimFit).toBe('double');
  });

  it('takes the suggestion into its line if the reason would become too small', () => {
    const beside = (words: number) =>
      sayingBeside('S3 leads.', 'word '.repeat(words), laptop, { undo: 0, suggestion: 400 });
    expect(beside(10)).toMatchObject({ reasonFit: 'full', isSuggestionHigh: false });
    expect(beside(23)).toMatchObject({ reasonFit: 'full', isSuggestionHigh: true });
  });

  it('passes its second sentence to the reason on a phone', () => {
    const { claim, reason } = sayingOf('Write 2.3 is on two disks. It needs three.', 'One disk is slow.', phone);
    expect(claim).toBe('Write 2.3 is on two disks.');
    expect(reason).toBe('It needs three. One disk is slow.');
  });
});
