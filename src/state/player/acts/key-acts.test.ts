import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { processId } from '../../../engine/kernel/ids';
import type { KeyAct } from '../contract';
import { playerOf } from '../player-fixture';

describe('a key for an act that is not possible', () => {
  const t = createTranslator('en');
  /** What the page says after a key in a run of these commands. */
  function saidAfter(key: KeyAct, lines: string, chosen?: number): string | null {
    const { getState } = playerOf(`---\nservers: 3\nstart: none\n---\n${lines}\n`);
    getState().toEnd();
    if (chosen !== undefined) getState().select({ type: 'process', id: processId(chosen) });
    getState().actByKey(key);
    const { notice } = getState();
    return notice?.kind === 'error' ? t(notice.id, notice.values) : null;
  }

  it('says that nobody leads', () => {
    for (const key of ['crash', 'cutOff'] as const)
      expect(saidAfter(key, 'start S1 S2')).toBe('Nobody is the leader now. Click a process first.');
    expect(saidAfter('write', 'run 1ms')).toBe('Nobody is the leader now, so nobody takes a write.');
  });

  it('says which process is down or that none is', () => {
    expect(saidAfter('write', 'start S1 S2', 3)).toBe('S3: it is not running.');
    expect(saidAfter('restart', 'start S1 S2 S3')).toBe('Every process is running.');
  });

  it('says nothing if the act is possible', () => {
    for (const key of ['crash', 'cutOff', 'write'] as const)
      expect(saidAfter(key, 'start S1 S2 S3\nrun settled')).toBeNull();
  });
});
