import type { Case, Draw, WritableRule } from '../contract/exam';
import { advance, between, seeded } from '../kernel/random';

const largestSize = 12;
const drawsPerSize = 40;

/** Inputs beyond those of the tests, always the same ones. Short inputs come first, because the user reads the first that differs. */
export function generatedCases({ name, drawCase }: WritableRule): readonly Case[] {
  let state = seeded(1, name);
  const draw: Draw = (low, high) => {
    state = advance(state);
    return between(state, low, high);
  };
  const cases = new Map<string, Case>();
  for (let size = 1; size <= largestSize; size++)
    for (let i = 0; i < drawsPerSize; i++) {
      const drawn = drawCase(draw, size);
      cases.set(JSON.stringify(drawn[0]), drawn);
    }
  return [...cases].sort(([a], [b]) => a.length - b.length).map(([, each]) => each);
}
