import { describe, expect, it } from 'vitest';
import { slice } from '../../../engine/kernel/vector';
import { runOf } from '../test/run-fixture';
import { otherwise } from './otherwise';

const said = (trace: ReturnType<typeof runOf>, rule: string) =>
  [...slice(trace.steps)].flatMap((step) =>
    step.effects.flatMap((effect) =>
      effect.type === 'because' && effect.rule === rule ? [otherwise(trace, step, rule, effect.facts)] : [],
    ),
  );

describe('otherwise', () => {
  it.each([
    ['sid', {}],
    ['zxid', { S1: { log: ['1.1..1.2'] }, S2: { log: ['1.1..1.3'] } }],
    ['peerEpoch', { S1: { currentEpoch: 1, log: ['1.1..1.3'] }, S2: { currentEpoch: 2, log: ['1.1..1.2'] } }],
  ])('names the component that decided between two votes: %s', (component, disks) => {
    const [first] = said(runOf({ servers: 2, disks }, 50), 'vote-better');
    expect(first?.values).toMatchObject({ name: 'S1', decidedBy: component, theirLeader: 'S2', ownLeader: 'S1' });
  });

  it('distinguishes a ballot for the same candidate from a competing one', () => {
    const kept = said(runOf({ servers: 3 }, 50), 'vote-kept').map(({ values }) => values);
    expect(
      kept
        .filter(({ decidedBy }) => decidedBy === 'none')
        .every(({ theirLeader, ownLeader }) => theirLeader === ownLeader),
    ).toBe(true);
    expect(new Set(kept.map(({ decidedBy }) => decidedBy))).toEqual(new Set(['none', 'sid']));
  });
});
