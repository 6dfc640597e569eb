import { describe, expect, it } from 'vitest';
import { instant, stepIndex } from '../../../../engine/kernel/ids';
import { vectorOf } from '../../../../engine/kernel/vector';
import { type Broken, invariantStates } from './invariant-states';

const broken = (invariant: string, step: number, facts: Broken['facts'] = {}): Broken => ({
  ...{ invariant, step: stepIndex(step), at: instant(step), facts },
});
const invariants = ['agreement', 'integrity'].map((id) => ({ id, source: `source of ${id}` }));
const violations = vectorOf([broken('integrity', 12, { sid: 3 }), broken('integrity', 15), broken('agreement', 20)]);

const brokenAt = (step: number) =>
  invariantStates(invariants, violations, stepIndex(step)).map(({ id, broken: found }) => [id, found?.step ?? null]);

describe('invariantStates', () => {
  it('shows an invariant as broken from the step that breaks it, before those that hold', () => {
    expect(brokenAt(11)).toEqual([
      ['agreement', null],
      ['integrity', null],
    ]);
    expect(brokenAt(12)).toEqual([
      ['integrity', 12],
      ['agreement', null],
    ]);
    expect(brokenAt(19)).toEqual(brokenAt(12));
    expect(brokenAt(99)).toEqual([
      ['integrity', 12],
      ['agreement', 20],
    ]);
  });

  it('keeps the source and the facts of the first violation', () => {
    const [integrity] = invariantStates(invariants, violations, stepIndex(99));
    expect(integrity).toMatchObject({ source: 'source of integrity', broken: { facts: { sid: 3 } } });
  });
});
