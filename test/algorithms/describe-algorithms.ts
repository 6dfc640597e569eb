import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import type { Algorithm, Handling, Line, Outcome, Value } from '../../src/engine/contract/algorithm';
import { languages } from '../../src/engine/i18n/languages';
import type { ProtocolTypes } from '../../src/engine/kernel/protocol';
import { eventName } from '../../src/engine/kernel/run';
import type { Trace } from '../../src/engine/kernel/trace';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { handlingsFrom } from '../../src/engine/story/handling';
import { decidingRow, listingsOf, takesEffect } from '../../src/engine/story/listing';
import type { ProtocolPackage } from '../../src/protocols/package';

type Run = Trace<ProtocolTypes>;

/** A longer line does not fit next to its value. A Chinese character counts twice. */
const longestLine = 64;

export function runOf(text: string): Run {
  const read = readScript({ file: 'run.txt', text }, entries);
  if (!read.ok) throw new Error(`${text}\n${JSON.stringify(read.problems)}`);
  return perform(read.script).trace;
}

export const scenariosIn = (folder: URL): readonly string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.txt'))
    .map((name) => readFileSync(new URL(name, folder), 'utf8'));

const flat = (lines: readonly Line[]): readonly Line[] => lines.flatMap((line) => [line, ...flat(line.body ?? [])]);
const linesOf = ({ handlers }: Algorithm): readonly Line[] => handlers.flatMap(({ lines }) => flat(lines));

const comparisons: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '≤': (a, b) => a <= b,
  '=': (a, b) => a === b,
  '≠': (a, b) => a !== b,
  '≥': (a, b) => a >= b,
  '>': (a, b) => a > b,
};

/** Whether a line shows something like "1 < 2: no". */
function contradicts({ value, holds }: Outcome): boolean {
  const [, a, sign = '', b] = /^(\d+|0x[\da-f]+) (.) (\d+|0x[\da-f]+)$/.exec(String(value)) ?? [];
  return holds !== undefined && comparisons[sign]?.(Number(a), Number(b)) === !holds;
}

/** Reads every step of the runs. */
function survey(algorithms: Readonly<Record<string, Algorithm>>, runs: readonly Run[]) {
  const found = {
    lit: new Set<string>(),
    said: new Set<string>(),
    silent: new Set<string>(),
    wrong: new Set<string>(),
  };
  const see = (where: string, value: Value | undefined): void => {
    if (typeof value === 'object') found.said.add(value.id);
    const shown = typeof value === 'object' ? Object.values(value.values).map(String).join() : String(value ?? '');
    if (/undefined|NaN|\[object/.test(shown)) found.wrong.add(`${where}: ${shown}`);
  };
  const read = (algorithm: Algorithm, step: Handling): void => {
    const listings = listingsOf(algorithm, step);
    const ran = listings.flatMap(({ rows }) => rows).filter(({ outcome }) => outcome !== null);
    const where = `${step.protocol.id}, ${step.kind}, ${step.event === null ? 'start' : eventName(step.event)}`;
    if (step.effects.length > 0 && decidingRow(listings) === undefined) found.silent.add(where);
    for (const effect of step.effects)
      if (effect.type === 'because' && !ran.some(({ line }) => line.rules?.includes(effect.rule)))
        found.silent.add(`${where}: ${effect.rule}`);
    for (const { line, outcome, isStruck } of ran) {
      if (takesEffect({ outcome })) found.lit.add(line.id);
      if (!isStruck && contradicts(outcome)) found.wrong.add(`${line.id}: ${outcome.value}: ${outcome.holds}`);
      see(line.id, outcome.value);
    }
    for (const [name, value] of Object.entries(algorithm.variables(step.after, step.setup))) see(name, value);
  };
  for (const run of runs)
    for (const [, step] of handlingsFrom(run, 0)) if (step !== null) read(algorithms[run.protocol.id], step);
  return found;
}

/**
 * The tests of the algorithms in a package. They read its shipped scenarios, and `moreRuns`:
 * scenarios or traces for the lines that those do not reach.
 */
export function describeAlgorithms(owner: ProtocolPackage, moreRuns: () => readonly (string | Run)[] = () => []): void {
  describe(`the algorithms of ${owner.name}`, () => {
    let algorithms: Readonly<Record<string, Algorithm>>;
    let found: ReturnType<typeof survey>;
    beforeAll(async () => {
      ({ algorithms } = await owner.parts.algorithms());
      const runs = [...scenariosIn(new URL('scenarios/', owner.home)), ...moreRuns()];
      found = survey(
        algorithms,
        runs.map((run) => (typeof run === 'string' ? runOf(run) : run)),
      );
    }, 120_000);

    it.each(owner.protocols)('have a line for every rule of %s', (id) => {
      const named = linesOf(algorithms[id]).flatMap(({ rules = [] }) => rules);
      const { rules } = entries.find(({ protocol }) => protocol.id === id).protocol;
      expect(rules.map((rule) => rule.id).filter((rule) => !named.includes(rule))).toEqual([]);
    });

    it('have no line that takes effect in no run', () => {
      const ids = new Set(
        Object.values(algorithms)
          .flatMap(linesOf)
          .map(({ id }) => id),
      );
      expect([...ids].filter((id) => !found.lit.has(id))).toEqual([]);
    });

    it('run a line for each step with an effect, and for each rule that decides', () =>
      expect([...found.silent]).toEqual([]));

    it('show values that agree with what the step did', () => expect([...found.wrong]).toEqual([]));

    it.each(languages)('have all their texts in %s, and lines that fit', (language) => {
      const textsIn = (tag: string): Readonly<Record<string, string>> =>
        JSON.parse(readFileSync(new URL(`algorithm/words/${tag}.json`, owner.home), 'utf8'));
      const texts = textsIn(language);
      expect(Object.keys(texts)).toEqual(Object.keys(textsIn(languages[0])));
      for (const algorithm of Object.values(algorithms)) {
        const { catalogue, handlers } = algorithm;
        const parts = [...handlers, ...linesOf(algorithm)];
        const said = [...found.said, ...parts.flatMap(({ source }) => (typeof source === 'object' ? [source.id] : []))];
        const own = said.filter((id) => id.startsWith(`${catalogue}.`)).map((id) => id.slice(catalogue.length + 1));
        const needed = [...own, ...parts.map(({ id }) => id), ...handlers.map(({ group }) => group)];
        expect(needed.filter((key) => !(key in texts))).toEqual([]);
        const lines = linesOf(algorithm).map(({ id }) => texts[id].replaceAll('~', ''));
        expect(lines.filter((text) => text.replace(/\p{Script=Han}/gu, '..').length > longestLine)).toEqual([]);
      }
    });
  });
}
