import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { diceOf } from '../../src/engine/kernel/dice';
import { isSave, worldAt } from '../../src/engine/kernel/run';
import { slice } from '../../src/engine/kernel/vector';
import { processOf } from '../../src/engine/kernel/world';
import { worldsOf } from '../../src/engine/messages/step-context';
import { stepAt } from '../../src/engine/runs/timeline';
import { decisionKindsOf } from '../../src/engine/runs/variable-names';
import { finish } from '../../src/engine/runs/work';
import { isChosen } from '../../src/engine/steps/chosen-variables';
import { causeOfWrite } from '../../src/engine/steps/disk-writes';
import { firstStates, openingEnd, statesIn } from '../../src/engine/steps/first-states';
import { stateOf } from '../../src/engine/steps/process-state';
import { spansOf } from '../../src/engine/steps/rich-text';
import { changesCell, eventCell, reasonsCell } from '../../src/engine/steps/row-cells';
import { contentsOf } from '../../src/engine/steps/row-contents';
import { rowHeadline } from '../../src/engine/steps/row-headline';
import { restOfRow } from '../../src/engine/steps/row-rest';
import { screenRows } from '../../src/engine/steps/screen-rows';
import { lastStepOf, tableRows } from '../../src/engine/steps/table-rows';
import { valueText } from '../../src/engine/steps/value-spans';
import { seedsOf } from '../share';
import { randomRun } from './random-run';

const words = createTranslator('en');

/** A state as plain values, with one key for each follower, path and slot. */
function flat({ variables, log }) {
  const values = Object.entries(variables).flatMap(([name, value]) =>
    value instanceof Map ? [...value].map(([key, each]) => [`${name}[${key}]`, each]) : [[name, value]],
  );
  const slots = (log?.entries ?? []).map((entry, i) => [
    `#${(log.snapshot?.length ?? 0) + i + 1}`,
    entry === null || entry.where === 'missing' ? null : `${entry.label} ${entry.command}`,
  ]);
  return Object.fromEntries([...values, ...slots].filter(([, value]) => value !== null));
}

/** What a reader does with a cell. A snapshot takes the place of the entries that it covers. */
function apply(state, { variables, entries: changed }, covered) {
  for (const { name, key, value } of variables) {
    if (key === null) for (const old of Object.keys(state)) if (old.startsWith(`${name}[`)) delete state[old];
    if (value === null) delete state[key === null ? name : `${name}[${key}]`];
    else state[key === null ? name : `${name}[${key}]`] = value;
  }
  for (const { slot, removed, added } of changed) {
    expect(state[`#${slot}`]).toBe(removed ? `${removed.label} ${removed.command}` : undefined);
    if (added === null) delete state[`#${slot}`];
    else state[`#${slot}`] = `${added.label} ${added.command}`;
  }
  if (variables.some(({ name }) => name === 'snapshot'))
    for (let slot = 1; slot <= covered; slot++) delete state[`#${slot}`];
}

/** Without the variables that are off. */
const chosenPart = (state, variables) =>
  Object.fromEntries(
    Object.entries(state).filter(([key]) =>
      isChosen(variables, key.startsWith('#') ? 'log' : key.replace(/\[.*/s, '')),
    ),
  );

/**
 * The step whose disk write changes a variable has a row, and so has the arrival of a delayed message. But a server that loses its
 * leader during a write waits for the disk before it votes, and that write has not caused the change.
 */
function expectCauses(trace, { from, to }, rows) {
  const shown = rows.flatMap(({ steps }) => steps);
  const hasRow = new Set(shown.map(({ step }) => step.index));
  const isDisconnected = ({ writeCause, step, process }) =>
    [...slice(trace.steps, writeCause, step.index)].some(
      ({ occurrence }) => occurrence.process === process && occurrence.event?.type === 'disconnected',
    );
  const causes = shown
    .filter(({ writeCause, changes }) => writeCause !== null && writeCause >= from && changes.variables.length > 0)
    .filter((each) => !isDisconnected(each))
    .map(({ writeCause }) => writeCause);
  const steps = [...slice(trace.steps, from, to + 1)];
  const delayed = steps.flatMap(({ occurrence: { act } }) => (act?.type === 'delay' ? act.message : []));
  const arrivals = steps.flatMap(({ occurrence, index }) => (delayed.includes(occurrence.message) ? index : []));
  expect([...causes, ...arrivals].filter((index) => !hasRow.has(index))).toEqual([]);
}

describe.each(entries)('the table of a random run of $protocol.id', (entry) => {
  it.each(seedsOf(60))('leads from Before to After, through the states of the simulator: seed %i', async (seed) => {
    const { trace, range, hasEveryStep } = randomRun(entry, seed);
    const run = { trace, entry, words, annotator: await entry.annotator() };
    const dice = diceOf(seed, 'variables');
    const variables = dice.isLucky(0.5) ? null : entry.variables.filter(() => dice.isLucky(0.5));
    const hiddenDecisions = dice.isLucky(0.5) ? [] : decisionKindsOf(entry).filter(() => dice.isLucky(0.5));
    const rows = [...tableRows(run, { range, variables, hiddenDecisions, hasEveryStep })].filter(Boolean);
    expect(rows.map(({ number }) => number)).toEqual(rows.map((_, i) => i + 1));
    const indexes = rows.flatMap(({ steps }) => steps.map(({ step }) => step.index));
    expect(indexes).toEqual(indexes.toSorted((a, b) => a - b));
    const worlds = worldsOf(trace);
    const chosenStates = (all) => new Map([...all].map(([id, state]) => [id, chosenPart(flat(state), variables)]));
    const states = chosenStates(firstStates(run, range, hasEveryStep));
    // The disk of a paused process finishes its write without a step. The next row of that process has the change.
    const expectStates = (world, message) => {
      const hasUnseenWrite = (id) => processOf(world, id).waiting?.some(({ event }) => event?.kind === 'synced');
      const seen = (all) => new Map([...all].filter(([id]) => !hasUnseenWrite(id)));
      expect(seen(states), message).toEqual(seen(chosenStates(statesIn(run, world))));
    };
    for (const [i, row] of rows.entries()) {
      for (const shown of row.steps.filter(({ process }) => process !== null)) {
        const { step, process, changes } = shown;
        const { log } = stateOf(run, processOf(worlds(step.index), process), worlds(step.index));
        apply(states.get(process), changes, log?.snapshot?.length ?? 0);
        const printed = changesCell(run, shown).flatMap((line) => spansOf(line).map(({ text }) => text));
        expect(printed).toEqual(expect.arrayContaining(changes.variables.map(({ value }) => valueText(value, words))));
      }
      // Before shows a process as started if its first steps only start it.
      if (lastStepOf(row) < openingEnd(trace, range) - 1) continue;
      expectStates(worlds(lastStepOf(row)), `row ${row.number}`);
      if (i + 1 === rows.length) continue;
      const rest = stepAt(trace, restOfRow(trace, row, rows[i + 1]));
      if (rest >= openingEnd(trace, range)) expectStates(worlds(rest), `the press to row ${row.number}`);
      // A card may say "saving" only if the next row comes before the write ends.
      for (const step of slice(trace.steps, rest + 1, rows[i + 1].steps[0].step.index))
        if (isSave(step)) expect(row.steps.map((each) => each.step.index)).not.toContain(causeOfWrite(worlds, step));
    }
    expectStates(worldAt(trace, range.to), 'After');
    const named = rows.flatMap(({ steps }) =>
      steps.flatMap(({ changes }) => changes.variables.map(({ name }) => name)),
    );
    expect(named.filter((name) => !isChosen(entry.variables, name))).toEqual([]);
    const kinds = rows.flatMap(({ steps }) => steps.flatMap(({ decisions }) => decisions.map(({ kind }) => kind)));
    expect(kinds.filter((kind) => hiddenDecisions.includes(kind) || !decisionKindsOf(entry).includes(kind))).toEqual(
      [],
    );
    expectCauses(trace, range, rows);
    if (hasEveryStep) expect(rows).toHaveLength(range.to - range.from + 1);
    for (const language of languages) {
      const spoken = { ...run, words: createTranslator(language) };
      const texts = rows.map((row) => [reasonsCell(spoken, row), rowHeadline(spoken, row)]);
      expect(JSON.stringify(texts)).not.toMatch(/\.(?:why|rule|headline|row)\.|\$t|undefined|NaN|null|\{\w/);
    }
  });

  it.each(seedsOf(20))(
    'has the rows of the paper on the screen, wherever the playhead has been: seed %i',
    async (seed) => {
      const { trace, range } = randomRun(entry, seed);
      const run = { trace, entry, words, annotator: await entry.annotator() };
      const dice = diceOf(seed, 'playhead');
      const variables = dice.isLucky(0.5) ? null : entry.variables.filter(() => dice.isLucky(0.5));
      const last = trace.steps.length - 1;
      const texts = (rows) =>
        rows.map((row) => [
          row.number,
          lastStepOf(row),
          eventCell(run, row),
          [...contentsOf(row).values()].map((each) => changesCell(run, each)),
        ]);
      // Another translator has a cache of its own.
      const paperRun = { ...run, words: (...args) => words(...args) };
      const paper = [...tableRows(paperRun, { range: { from: range.from, to: last }, variables, hasEveryStep: false })];
      const table = { run, first: range.from, variables };
      for (const step of [dice.number(0, last), dice.number(0, last), dice.number(0, last)]) {
        const rows = finish(screenRows(table, step));
        expect(rows.filter((row) => lastStepOf(row) > step)).toEqual([]);
        const complete = paper.filter((row) => row && lastStepOf(row) <= step);
        const numbered = rows.filter(({ number }) => number !== null);
        expect(texts(numbered.slice(0, complete.length))).toEqual(texts(complete));
        expect(numbered.length - complete.length).toBeLessThanOrEqual(1);
      }
      const rows = finish(screenRows(table, last)).filter(({ number }) => number !== null);
      expect(texts(rows)).toEqual(texts(paper.filter(Boolean)));
    },
  );
});
