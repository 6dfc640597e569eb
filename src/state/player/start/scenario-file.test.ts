import { describe, expect, it } from 'vitest';
import { openScenario } from '../../../engine/runs/opening';
import { entry } from '../player-fixture';
import { readScenarioFile, readScenarioInParts } from './scenario-file';

const read = (...lines: string[]) => readScenarioFile({ file: 'mine.txt', text: lines.join('\n') }, [entry]);
const front = ['---', 'title: Mine', 'servers: 3', '---'];

describe('a scenario file', () => {
  it('opens under its name', () => {
    const { scenario, notice } = read(...front, 'run settled', 'expect leader S3');
    expect(notice).toBeNull();
    expect(scenario).toMatchObject({ id: 'mine', parts: { fields: { title: 'Mine' }, firstLine: 5 } });
  });

  it('reports its progress, and brings the run that the player would make', () => {
    const text = [...front, 'run settled', 'note "Now S3 dies."', 'crash S3', 'run settled'].join('\n');
    expect([...readScenarioInParts({ file: 'mine.txt', text }, [entry])]).toEqual([0.25, 0.5, 0.75, 1]);
    const { scenario, run } = read(text);
    expect({ ok: true, ...run }).toEqual(openScenario(scenario, { entries: [entry] }));
  });

  it('does not open if it is empty', () => {
    expect(read('', ' ')).toEqual({ scenario: null, notice: { kind: 'error', id: 'import.empty', values: {} } });
  });

  it.each([
    [['---', 'servers: 2000', '---'], 2, '2000'],
    [['---', 'servers 3', '---'], 2, 'servers 3'],
    [[...front, 'crush S1'], 5, 'crush'],
    [[...front, 'run settled', 'start S1'], 6, 'start S1'],
  ])('does not open with a mistake, and names its line: %j', (lines, line, found) => {
    const { scenario, notice } = read(...lines);
    expect(scenario).toBeNull();
    expect(notice).toMatchObject({ id: 'import.scenario', values: { file: 'mine.txt', line, found } });
    expect(notice?.expected?.id).toMatch(/^scenario\./);
  });

  it('quotes only the start of a long mistake', () => {
    expect(read(...front, 'x'.repeat(500)).notice?.values.found).toBe(`${'x'.repeat(120)}…`);
  });

  it('opens if an expectation fails, and names the expectation', () => {
    const { scenario, notice } = read(...front, 'run settled', 'expect leader S1');
    expect(scenario).not.toBeNull();
    expect(notice).toMatchObject({
      id: 'import.expectation',
      values: { line: 6, wanted: 'expect leader S1', found: expect.stringContaining('S3') },
    });
  });
});
