import { gunzipSync, gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { jsonOf } from '../../src/features/real-logs/model/json';
import { observedRun } from '../../src/features/real-logs/model/play/observed-run';
import { eachLine } from '../../src/features/real-logs/model/read/lines';
import { systems } from '../../src/features/real-logs/systems';
import { shareOf } from '../share';
import { excerptsIn, incidents, read, reportOn } from './incidents';

const check = (property, runs) => fc.assert(property, { seed: 1, numRuns: shareOf(runs), endOnFailure: true });
const position = fc.noBias(fc.nat());
const clusters = [
  ...['one-clock', 'rolling-restart', 'learner'].map((name) => Object.values(excerptsIn(name))),
  ...Object.values(excerptsIn('single')).map((text) => [text]),
  ...incidents.filter(({ name }) => name.startsWith('written')).map(({ texts }) => Object.values(texts)),
];

const junk = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.constantFrom(
    '\n',
    '\r',
    '"',
    '\\',
    ' ERROR ',
    '\npanic: ',
    'Caused by: ',
    '2026-99-99 99:99:99',
    ' 23:59:59 INFO ',
    '['.repeat(3000),
    'a.'.repeat(3000),
  ),
);
const number = fc.constantFrom('0', '7', '99', '9'.repeat(20), '9'.repeat(400));
const edits = fc.oneof(
  junk.map((text) => (head, tail) => head + text + tail),
  number.map((digits) => (head, tail) => head + tail.replace(/\d+/, digits)),
  fc.nat(3000).map((length) => (head, tail) => head + tail.slice(length)),
  fc.nat(3000).map((length) => (head, tail) => head + head.slice(-length - 1) + tail),
  fc.constant((head, tail) => tail + head),
  fc.constant((head, tail) => head + tail.replace('\n', ' ')),
);
const edited = (text, [edit, at]) => edit(text.slice(0, at % (text.length + 1)), text.slice(at % (text.length + 1)));
const damaged = fc
  .tuple(fc.nat(clusters.length - 1), fc.array(fc.tuple(edits, position), { maxLength: 30, size: 'max' }))
  .map(([i, steps]) =>
    Object.fromEntries(clusters[i].map((text, file) => [`secret${file}`, steps.reduce(edited, text)])),
  );

const linesIn = (text) => text.split(/\r{0,2}\n|\r/.exec(text)?.[0] === '\r' ? /\r\n?|\n/ : '\n');

describe('logs with random damage', () => {
  it('are refused, or get a report with valid times and true quotes, and a run without their text', () =>
    check(
      fc.property(damaged, async (texts) => {
        const { report, problem } = await read(texts);
        expect([undefined, 'real-logs.problem.unknown']).toContain(problem?.id);
        if (problem) return;
        const { leaders, outages, unexplained } = jsonOf(report);
        for (const { from, to } of [...leaders, ...outages, ...unexplained])
          if (from !== null) expect(Date.parse(from)).toBeLessThanOrEqual(Date.parse(to ?? from));
        expect(
          [...report.quotes.values()].filter(
            ({ file, line, text }) => !linesIn(texts[file].toWellFormed())[line - 1].includes(text),
          ),
        ).toEqual([]);
        if (report.servers.length === 0) return;
        const { trace } = observedRun(
          report,
          systems.find(({ name }) => name === report.system),
        );
        expect(JSON.stringify(trace.setup)).not.toMatch(/secret|java\.|127\.0|NaN/);
      }),
      120,
    ));

  it('never hide a fatal line at their end', () =>
    check(
      fc.property(damaged, async (texts) => {
        const last =
          '\n2027-01-01 10:00:00,000 [myid:1] - FATAL [main] - The end\n2027-01-01 10:00:00.000000 C | etcdmain: The end';
        const { alarms, verdict } = await reportOn({ ...texts, secret0: texts.secret0 + last });
        expect(alarms.map(({ message }) => message)).toContain('The end');
        expect(verdict?.kind ?? 'alarmed').toBe('alarmed');
      }),
      60,
    ));
});

describe('a packed log', () => {
  const text = excerptsIn('single')['cannot-load.log'];
  const packed = Buffer.concat([text.slice(0, 2000), '', text.slice(2000)].map((part) => gzipSync(part)));
  const size = fc.integer({ min: 1, max: 300 });

  async function unpacked(bytes, length) {
    const chunks = Array.from({ length: Math.ceil(bytes.length / length) }, (_, i) =>
      bytes.subarray(i * length, (i + 1) * length),
    );
    const lines = [];
    return (await eachLine({ name: 'a', chunks }, (line) => lines.push(line)))?.id ?? lines.join('\n');
  }

  it('can have several members and zeros at its end, in chunks of any size', () =>
    check(
      fc.property(fc.nat(600), size, async (zeros, length) => {
        expect(await unpacked(Buffer.concat([packed, Buffer.alloc(zeros)]), length)).toBe(text.trimEnd());
      }),
      40,
    ));

  it('is refused after a flipped bit, unless its text is the same', () =>
    check(
      fc.property(fc.integer({ min: 2, max: packed.length - 1 }), fc.nat(7), size, async (at, bit, length) => {
        const bytes = packed.map((byte, i) => (i === at ? byte ^ (1 << bit) : byte));
        expect(['real-logs.problem.damaged', text.trimEnd()]).toContain(await unpacked(bytes, length));
      }),
      120,
    ));

  it.each([1, 4, 8, 9])('is refused without its last %i bytes, as by zlib', async (count) => {
    expect(() => gunzipSync(packed.subarray(0, -count))).toThrow();
    expect(await unpacked(packed.subarray(0, -count), 500)).toBe('real-logs.problem.damaged');
  });
});
