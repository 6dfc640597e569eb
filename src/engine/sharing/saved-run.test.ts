import { describe, expect, it } from 'vitest';
import { readSavedRun } from './saved-run';
import { runOf } from './saved-run-fixture';

function firstVersion(run) {
  const { revision: _, ...rest } = run;
  return { ...rest, version: 1 };
}

describe.each([
  ['0.1.0', 1],
  ['0.2.0', 2],
])('a run that %s has saved', (engine, revision) => {
  const [run, beside] = [10, 20].map((steps) => ({ ...runOf(steps), engine, revision }));

  it('gets the revision of that release', () => {
    expect(readSavedRun(firstVersion(run))).toEqual({ ok: true, saved: run });
  });

  it('opens with the second run of its pair', () => {
    const pair = { ...firstVersion(run), beside: firstVersion(beside) };
    expect(readSavedRun(pair)).toEqual({ ok: true, saved: { ...run, beside } });
  });
});
