import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import type { ProtocolTypes } from '../../src/kernel/protocol';
import { type Performance, perform } from '../../src/scenario/play';
import { readScript } from '../../src/scenario/read-script';
import { transcript } from '../../src/scenario/transcript';
import { plain } from './entry';

const shipped = shippedScenarios().map(({ id, path }) => {
  const read = readScript({ file: `${id}.txt`, text: readFileSync(path, 'utf8') }, entries);
  if (!read.ok) throw new Error(`${id}: ${JSON.stringify(read.problems)}`);
  return { id, golden: join(dirname(dirname(path)), 'goldens', `${id}.txt`), script: read.script };
});
const ids = shipped.map(({ id }) => id);

/** Chinese has a space next to Latin letters and digits. */
const spaceMissing = /\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9]\p{Script=Han}/u;

/** Whether a line only opens or closes a connection, without a message, write or milestone. */
const isHandshake = (line: string): boolean =>
  /^ *[\d.]+ +S\d+ +(connected|disconnected|dialFailed) S\d+ \w+(; (hangUp|dial S\d+ \w+|\{larger-sid-connects\}))*$/.test(
    line,
  );

describe('the shipped scenarios', () => {
  it('have different ids', () => {
    expect(ids.length).toBeGreaterThan(10);
    expect(ids).toEqual([...new Set(ids)]);
  });

  it.each(shipped)('$id has texts in both languages and lists what it covers', ({ id, script }) => {
    const notes = script.commands.flatMap((command) => (command.verb === 'note' ? [command.texts] : []));
    const texts = [script.title, script.summary, ...(script.question ? [script.question] : []), ...notes];
    for (const text of texts) expect(Object.keys(text).sort()).toEqual(['en', 'zh-CN']);
    expect(texts.flatMap((text) => Object.values(text)).filter((text) => text.trim() === '')).toEqual([]);
    expect(texts.filter((text) => spaceMissing.test(text['zh-CN'] ?? ''))).toEqual([]);
    expect(script.covers.length).toBeGreaterThan(0);
    for (const item of script.covers) expect(item).toMatch(/^[A-Z0-9]{2,4}-\d{2}$/);
    expect(script.covers).toEqual([...new Set(script.covers)]);
    // The folder of the other run may have been removed. Then no run has a similar id.
    const series = script.beside?.replace(/[^-]+$/, '');
    if (ids.some((other) => other !== id && other.startsWith(series ?? '-'))) expect(ids).toContain(script.beside);
    expect(script.beside).not.toBe(id);
    expect(script.commands.filter(({ verb }) => verb === 'expect').length).toBeGreaterThan(0);
  });

  it.each(shipped)('$id names only its own processes, and no other run', ({ script }) => {
    const processes = script.setup.processes.map(({ name }) => name);
    const texts = [script.title, script.summary, script.question ?? {}].flatMap((each) => Object.values(each));
    const named = texts.flatMap((text) => text.match(/\b[A-Z]+\d+\b/g) ?? []);
    expect(named.filter((name) => !processes.includes(name))).toEqual([]);
  });

  it.each(shipped.filter(({ script }) => script.question))(
    '$id answers its question in two sentences',
    ({ script }) => {
      for (const text of Object.values(script.summary))
        expect(text.match(/[.!?](?= |$)|[。！？]/g)?.length).toBeLessThan(3);
    },
  );

  // The page shows the summary at the end of the run, in a box with little room.
  it.each(shipped)('$id has a short summary', ({ script: { summary } }) => {
    const chinese = summary['zh-CN'] ?? '';
    const halfWide = chinese.match(/[ -~]/g)?.length ?? 0;
    expect(summary.en?.length).toBeLessThanOrEqual(230);
    expect(chinese.length - halfWide / 2).toBeLessThanOrEqual(100);
  });

  it.each(shipped)('$id matches its golden transcript', async ({ script, golden }) => {
    const performance = perform(script);
    expect(failuresOf(performance)).toEqual([]);
    const lines = transcript(script, performance, plain);
    const isAboutConnections = script.covers.some((item) => item.startsWith('NET-'));
    const shown = isAboutConnections ? lines : lines.filter((line) => !isHandshake(line));
    await expect(`${shown.join('\n')}\n`).toMatchFileSnapshot(golden);
  });

  // A scenario must not depend on the random latencies of one seed.
  it.each(shipped)('$id ends the same way with other seeds', ({ script }) => {
    const failures = [2, 3, 4, 5, 6, 7, 8].flatMap((seed) =>
      failuresOf(perform({ ...script, setup: { ...script.setup, seed } })).map((what) => `seed ${seed}: ${what}`),
    );
    expect(failures).toEqual([]);
  });
});

/** Lists everything that went wrong in a scenario. */
function failuresOf(performance: Performance<ProtocolTypes>): readonly string[] {
  const { refused, unreached, failedExpectations, brokenInvariants } = performance;
  const stopped = [refused, unreached].flatMap((problem) => (problem === null ? [] : [`line ${problem.line}`]));
  const failed = failedExpectations.map(
    ({ command, outcome }) => `${command.text}: ${outcome.type === 'expected' ? outcome.found : ''}`,
  );
  return [...stopped, ...failed, ...brokenInvariants];
}
