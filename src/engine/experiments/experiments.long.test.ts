import { describe, expect, it } from 'vitest';
import { entries } from '../../cli/entries';
import { languages } from '../i18n/languages';
import { createTranslator } from '../i18n/translator';
import { at, last, toArray } from '../kernel/vector';
import { foresee } from '../runs/foresee';
import { finish } from '../runs/work';
import { perform } from '../scenario/play';
import { readScript } from '../scenario/read-script';
import { outageOf } from '../story/outage';
import { tell } from '../story/telling';
import { defaultSpec, experimentIds, variantsOf } from './chart-spec';
import { setupOf } from './own-setup';
import { workloads, writeThroughFaults } from './random-faults';
import { chartOf, planChart, runChart, scenarioFile, scenarioOf } from './run-chart';

const planOf = (id, choices = {}, options = {}) =>
  finish(planChart({ ...defaultSpec(id), ...choices }, entries, options));

function measure(id, choices, runs) {
  const plan = planOf(id, choices, { runs }).value;
  const known = new Map();
  finish(runChart(plan, known));
  const chart = chartOf(plan, known);
  return { plan, known, chart, lanes: Object.fromEntries(chart.lanes.map((lane) => [lane.id, lane])) };
}

function scriptOf(text) {
  const read = readScript({ file: 'dot.txt', text }, entries);
  expect(read.problems).toBeUndefined();
  return read.script;
}

/** What Play shows once the scenario of a dot has come to rest. */
function outageOnPage(plan, dot) {
  const script = scriptOf(scenarioFile(finish(scenarioOf(plan, dot, 'A dot'))));
  const trace = foresee(perform(script).trace, script.entry);
  const { from, to } = outageOf(trace, script.entry, tell(trace, script.entry.story));
  return (to - from) / 1000;
}

const ownSetup = (front) => setupOf(scriptOf(`---\n${front}\n---\n`)).value;
const outcomesOf = (workload, seed) =>
  finish(writeThroughFaults(workload, seed, entries)).dots.map(({ outcome }) => outcome);
const tonesIn = (lane) => [...new Set(lane.dots.map(({ tone }) => tone))].sort();

describe('every experiment', () => {
  it.each(experimentIds)('%s prints scenarios that run the very steps that it has measured', (id) => {
    const plan = planOf(id, {}, { hasEveryVariant: true }).value;
    for (const [i, { row }] of plan.rows.entries()) {
      const { recording, dots } = finish(row.trial(i + 1));
      const played = perform(scriptOf(scenarioFile(finish(scenarioOf(plan, { row: row.id, seed: i + 1 }, 'A dot')))));
      expect([played.refused, played.unreached]).toEqual([null, null]);
      expect(toArray(played.trace.steps).map((step) => step.at)).toEqual(
        toArray(recording.trace.steps).map((step) => step.at),
      );
      const kinds = id === 'outage' || id === 'raft-timeouts' ? /crash|die|isolate|pause|partition/ : /request/;
      for (const { act } of dots) expect(at(played.trace.interventions, act - 1).act.type).toMatch(kinds);
    }
  });

  const charts = experimentIds.flatMap((id) =>
    (variantsOf[id].length > 0 ? variantsOf[id] : [null]).map((each) => [id, each]),
  );
  it.each(charts)('%s %s has no headline before its last run, and all its texts in both languages', (id, variant) => {
    const { plan, chart } = measure(id, { variant }, 1);
    expect(chartOf(plan, new Map())).toMatchObject({ headline: null, done: 0, total: plan.rows.length });
    const { question, headline, reason, assumes, axis, summariesHead, lanes, bands, legend } = chart;
    const sentences = [
      [question, headline, reason, assumes, summariesHead],
      [axis, ...lanes, ...bands, ...legend].map(({ label }) => label),
      lanes.flatMap(({ summary, landmarks }) => [summary, ...landmarks.flatMap(({ name, dot }) => [name, dot.text])]),
    ].flat();
    for (const t of languages.map(createTranslator))
      for (const sentence of sentences) expect(t(sentence)).not.toMatch(/^$|experiments\.|undefined|NaN|[{}]/);
  });

  it('computes only the runs that are missing', () => {
    const { known } = measure('distance', {}, 1);
    let count = 0;
    finish(runChart(planOf('distance', {}, { runs: 3 }).value, known, () => count++));
    expect(count).toBe(20);
  });
});

describe('the experiment raft-timeouts', () => {
  const rowOf = (id) => planOf('raft-timeouts', { added: [id] }).value.rows.find(({ row }) => row.id === id);
  const trialsOf = (id, count) => Array.from({ length: count }, (_, i) => finish(rowOf(id).row.trial(i + 1)));
  const winnersIn = ({ recording: { trace } }) =>
    toArray(trace.milestones).filter(
      ({ milestone, step }) => milestone === 'leaderElected' && step > last(trace.interventions).step,
    );

  it('gives a range without randomness five runs, which pass the limit', () => {
    expect(rowOf('150-150').seeds).toEqual([1, 2, 3, 4, 5]);
    expect(trialsOf('150-150', 1)[0].dots).toMatchObject([{ ms: null }]);
  });

  it('lets only the two servers with complete logs win, also with the shortest timeouts', () => {
    const winners = trialsOf('10-14', 30).flatMap((trial) => winnersIn(trial)[0].process);
    expect([...new Set(winners)].sort()).toEqual([2, 3]);
  });

  it('measures the outage that Play shows, also if the first winner falls at once', () => {
    const { value: plan } = planOf('raft-timeouts');
    const trials = [1, 2, 167].map((seed) => finish(rowOf('12-24').row.trial(seed)));
    expect(trials.map((trial) => winnersIn(trial).length)).toEqual([1, 1, 2]);
    for (const { dots, recording } of trials) {
      const [{ seed, ms }] = dots;
      expect(outageOnPage(plan, { row: '12-24', seed })).toBe(ms);
      expect(ms).toBeCloseTo((winnersIn({ recording }).at(-1).at - last(recording.trace.interventions).at) / 1000, 1);
    }
  });
});

describe('the experiment outage', () => {
  it.each(variantsOf.outage)('measures the outage that Play shows in %s', (variant) => {
    const { plan, chart } = measure('outage', { variant }, 2);
    for (const dot of chart.lanes.flatMap(({ dots }) => dots)) expect(outageOnPage(plan, dot)).toBe(dot.ms);
  });

  it('finds that a silent fault costs ZooKeeper about syncLimit × tickTime, and a kill far less', () => {
    const { lanes } = measure('outage', {}, 3);
    expect(lanes['zookeeper-kill'].medianMs).toBeLessThan(500);
    for (const [id, ms] of [
      ['pause', 10_000],
      ['power-cut-sync-limit-2', 4000],
      ['power-cut-tick-time-200', 1000],
    ])
      expect(Math.abs(lanes[`zookeeper-${id}`].medianMs / ms - 1)).toBeLessThan(0.3);
  });

  it('takes the timeouts of a cluster, also for another size', () => {
    const setup = ownSetup('protocol: raft\nstart: none\nconfig: {electionTimeout: 2s..3s}');
    const { chart } = measure('outage', { setup, added: ['servers-3'] }, 3);
    expect(chart.lanes.map(({ id }) => id)).toEqual(['servers-5', 'servers-3']);
    for (const { dots } of chart.lanes) for (const { ms } of dots) expect(ms).toBeGreaterThan(1900);
  });

  it('takes the servers of a cluster with clients', () => {
    const setup = ownSetup('servers: 3\nclients: 2\nconfig: {tickTime: 500, minSessionTimeout: 3000}');
    expect(setup).toMatchObject({ protocol: 'zookeeper', config: { tickTime: '500' } });
    expect(measure('outage', { setup }, 1).lanes['servers-3'].medianMs).toBeLessThan(500);
  });

  it('refuses a cluster that elects nobody', () => {
    const setup = ownSetup('protocol: raft\nservers: 3\ntiming: {latency: 200ms}');
    expect(planOf('outage', { setup }).problem.id).toBe('experiments.refused.noLeader');
  });

  it('counts a cluster that cannot replace its leader as longer', () => {
    const { lanes } = measure('outage', { setup: ownSetup('protocol: raft\nservers: 2') }, 1);
    expect(lanes['servers-2'].dots).toMatchObject([{ ms: null }]);
  });
});

describe('the other experiments', () => {
  it.each([
    ['raft', '2pc'],
    ['zookeeper', '3pc'],
  ])('find that %s waits for the third far server, and %s for the first', (variant, commit) => {
    const { lanes } = measure('distance', { variant }, 3);
    const slowIn = (name) => [0, 1, 2, 3, 4].filter((far) => lanes[`${name}-${far}`].medianMs > 90);
    expect([slowIn(variant), slowIn(commit)]).toEqual([
      [3, 4],
      [1, 2, 3, 4],
    ]);
  });

  it('find that a split blocks only 2PC, and breaks only 3PC', () => {
    const { chart } = measure('moment', { variant: 'split' }, 15);
    const idsWith = (tone) => chart.lanes.filter((lane) => tonesIn(lane).includes(tone)).map(({ id }) => id);
    expect(['blocked', 'broken', 'plain'].map(idsWith)).toEqual([
      ['2pc-split'],
      ['3pc-skeen-split', '3pc-timeouts-split'],
      [],
    ]);
    expect(chart.lanes[0].dots.map(({ ms }) => ms)).toEqual(Array.from({ length: 15 }, (_, i) => 3 * (i + 1)));
    for (const { dots } of chart.lanes) expect(dots.at(-1).tone).toBe('good');
  });

  it('find that a crash blocks only 2PC, and breaks nothing', () => {
    const { chart } = measure('moment', { variant: 'crash' }, 7);
    const bad = chart.lanes.map((lane) => tonesIn(lane).filter((tone) => tone !== 'good' && tone !== 'neutral'));
    expect(bad).toEqual([['blocked'], [], [], [], [], []]);
  });

  it.each(Object.keys(workloads))('find that %s loses no confirmed write, and keeps some unanswered ones', (id) => {
    const outcomes = [1, 2, 3].flatMap((seed) => outcomesOf(workloads[id], seed));
    expect(outcomes).toContain('noAnswerTookEffect');
    expect(outcomes.filter((outcome) => /Lost|undecided|refusedBut/.test(outcome))).toEqual([]);
  });

  it('find lost writes if ZooKeeper commits without a majority', () => {
    const fields = { protocol: 'zookeeper', rules: { 'majority-commits': 'off' } };
    expect([1, 2, 3].flatMap((seed) => outcomesOf({ ...workloads.zookeeper, fields }, seed))).toContain('okButLost');
  });
});
