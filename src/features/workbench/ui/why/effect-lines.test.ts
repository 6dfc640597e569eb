import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../../engine/i18n/translator';
import { processId } from '../../../../engine/kernel/ids';
import { currentTrace } from '../../../../engine/runs/selectors';
import { playerOf } from '../../../../state/player/player-fixture';
import { effectLines } from './effect-lines';

const t = createTranslator('en');
const portrait = {
  catalogue: 'zookeeper',
  quiet: [],
  message: ({ type }: { readonly type: string }) => ({
    name: type,
    family: 'ack',
    label: type === 'ACK' ? '1.1' : '',
    fields: {},
  }),
};
const send = (to: number, type: string) =>
  ({ type: 'send', to: processId(to), connection: null, message: { type } }) as const;

describe('effectLines', () => {
  it('puts the same message to several processes on one line, keeps the order, and leaves reasons out', () => {
    const lines = effectLines(
      [
        send(1, 'ACK'),
        { type: 'because', rule: 'r', facts: {} },
        { type: 'persist', stable: null },
        send(2, 'PING'),
        send(2, 'ACK'),
      ],
      { t, portrait, setup: currentTrace(playerOf('---\nservers: 3\n---\n').getState()).setup },
    );
    expect(lines).toEqual(['ACK 1.1 → S1, S2', t('why.effect.persist'), 'PING → S2']);
  });
});
