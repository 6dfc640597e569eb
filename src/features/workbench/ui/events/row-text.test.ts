import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../../engine/i18n/translator';
import { instant, processId } from '../../../../engine/kernel/ids';
import { ownName } from '../../../../engine/story/own-name';
import { portrait } from '../../../../protocols/zookeeper/explain/portrait';
import { timeText } from '../../../../ui/panels/time-text';
import type { StepSummary } from './step-summary';
import { searchText, stepTitle } from './step-words';

describe('timeText', () => {
  it('shows milliseconds with all microseconds, and separates thousands', () => {
    expect(timeText(instant(0))).toBe('0.000');
    expect(timeText(instant(2_341_206))).toBe('2\u202f341.206');
    expect(timeText(instant(1_234_567_089_012))).toBe('1\u202f234\u202f567\u202f089.012');
  });
});

describe('stepTitle', () => {
  const t = createTranslator('en');
  const summary: StepSummary = {
    ...{ kind: 'message', family: 'ping', process: processId(1), from: processId(3), name: 'PROPOSAL', label: '1.5' },
  };

  it('puts the zxid after the name, and nothing if there is none', () => {
    expect(stepTitle(summary, t, portrait)).toBe('PROPOSAL 1.5');
    expect(stepTitle({ ...summary, label: '' }, t, portrait)).toBe('PROPOSAL');
  });

  it('takes the names of the protocol from its catalogue, or else shows them unchanged', () => {
    expect(ownName(t, portrait, 'channel.quorum')).toBe('leader–learner');
    expect(ownName(t, portrait, 'channel.unheardOf')).toBe('unheardOf');
    expect(ownName(t, portrait, 'timer.learnerTimeout.3')).toBe('silent S3');
  });

  it('also finds a step by the words of its headline', () => {
    const setup = { processes: [1, 3].map((id) => ({ id, name: `S${id}` })) };
    const tools = { t, portrait, setup } as unknown as Parameters<typeof searchText>[2];
    const headline = { id: 'happened.received', values: { name: 'S1', from: 'S3', message: 'PROPOSAL' } };
    expect(searchText(summary, [headline], tools)).toBe(`PROPOSAL 1.5 S3 → S1 ${t(headline.id, headline.values)}`);
  });
});
