import { describe, expect, it, vi } from 'vitest';
import { createGate } from './consent';

const code = { rule: 'decide', source: 'function decide() {}' };
const edited = { ...code, source: `${code.source};` };
const run = () => ({ answer: true });

describe('the gate', () => {
  it('refuses code until exactly that code is admitted', async () => {
    const gate = createGate();
    await gate.ask(code);
    expect(gate.sandbox(code)).toBeNull();
    gate.admit(code, run);
    expect([code, edited, { ...code, rule: 'other' }].map(gate.sandbox)).toEqual([run, null, null]);
  });

  it('opens nothing if the user declines', async () => {
    const gate = createGate();
    const ask = vi.fn(async () => {});
    expect(await gate.opening(() => [gate.sandbox(code)], ask)).toBeNull();
    expect(ask.mock.calls).toEqual([[code]]);
  });

  it('asks for each code of two runs, and then opens them', async () => {
    const gate = createGate();
    const ask = vi.fn(async (each) => gate.admit(each, run));
    expect(await gate.opening(() => [code, edited].map(gate.sandbox), ask)).toEqual([run, run]);
    expect(ask.mock.calls).toEqual([[code], [edited]]);
  });

  it('also asks for code that a later part meets', async () => {
    const gate = createGate();
    const open = (watch) => Promise.resolve().then(() => watch(() => gate.sandbox(code)));
    expect(await gate.opening(open, async (each) => gate.admit(each, run))).toBe(run);
  });

  it('reports only the refusals outside an attempt, even after one has thrown', () => {
    const gate = createGate();
    const listener = vi.fn();
    gate.onRefusal(listener);
    expect(() => gate.attempt(() => gate.sandbox(code)(null))).toThrow();
    gate.sandbox(edited);
    expect(listener.mock.calls).toEqual([[edited]]);
  });
});
