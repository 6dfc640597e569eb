import { expect, it, vi } from 'vitest';
import { entries } from '../../cli/entries';
import { defaultSpec } from '../../engine/experiments/chart-spec';
import { chartOf, planChart, runChart, scenarioOf } from '../../engine/experiments/run-chart';
import { createTranslator } from '../../engine/i18n/translator';
import { at } from '../../engine/kernel/vector';
import { currentTrace } from '../../engine/runs/selectors';
import { finish } from '../../engine/runs/work';
import { outageOf } from '../../engine/story/outage';
import { createPage } from '../../state/page/create-page';
import { currentState } from '../../state/page/current-run';
import { openerOf } from '../../state/page/way-back';
import { createPlayer } from '../../state/player/create-player';
import { stillClock } from '../../state/player/player-fixture';
import { sourceOf } from '../../state/player/source-fixture';
import { playsQuickly } from '../../state/player/story/pace';
import { toldRun } from '../../state/player/story/told-run';
import { chartRoute } from './chart-route';
import { dotTitle, playDot } from './play-dot';

vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });

const registry = { entries, scenarios: [sourceOf('empty', '---\n---\nrun 1ms\n')] };

/** Plays the middle dot of one run of a row. */
function play(id, variant, row) {
  const spec = { ...defaultSpec(id), variant };
  const whole = finish(planChart(spec, entries, { runs: 1 })).value;
  const plan = { ...whole, rows: whole.rows.filter((each) => each.row.id === row) };
  const known = new Map();
  finish(runChart(plan, known));
  const chart = chartOf(plan, known);
  const { dots } = chart.lanes[0];
  const dot = dots[Math.floor(dots.length / 2)];
  const page = createPage(createPlayer(registry, stillClock(), { isWorkbench: false }));
  page.getState().navigate(chartRoute(spec));
  playDot(page, finish(scenarioOf(plan, dot, createTranslator('en')(dotTitle(chart, dot)))));
  const state = currentState(page);
  expect(state.problem).toBeNull();
  expect(playsQuickly({ ...state, isLive: true })).toBe(true);
  expect(openerOf(page.getState().where)).toEqual(chartRoute(spec));
  const acts = currentTrace(state).interventions;
  expect(state.step).toBeLessThan(at(acts, dot.act - 1).step);
  return { dot, state, act: at(acts, dot.act - 1).act };
}

it.each([
  ['raft-timeouts', null, '150-151'],
  ['raft-timeouts', null, '150-300'],
  ['raft-timeouts', null, '12-24'],
  ['outage', 'zookeeper', 'zookeeper-kill'],
  ['outage', 'zookeeper', 'zookeeper-cut-off'],
  ['outage', 'zookeeper', 'zookeeper-pause'],
  ['outage', 'raft', 'raft-power-cut'],
])('the outage in the player is the number of the dot: %s %s %s', (id, variant, row) => {
  const { dot, state } = play(id, variant, row);
  const outage = outageOf(currentTrace(state), state.entry, toldRun(state).telling);
  expect([outage.state, (outage.to - outage.from) / 1000]).toEqual(['over', dot.ms]);
  expect(state.title).toContain(createTranslator('en')(dot.text));
});

it('the run of a "longer" dot is still without a leader at the limit', () => {
  const { dot, state } = play('raft-timeouts', null, '150-150');
  const outage = outageOf(currentTrace(state), state.entry, toldRun(state).telling);
  expect(dot.ms).toBeNull();
  expect(outage.state).not.toBe('over');
  expect(currentTrace(state).head.world.now - outage.from).toBeGreaterThan(9_800_000);
  expect(state.title).toBe('150–150 ms, run 1: over 10 s');
});

it.each([
  ['distance', 'raft', '2pc-1'],
  ['moment', 'split', '3pc-skeen-split'],
  ['random-faults', 'raft', 'raft'],
])('a dot opens just before its write: %s %s %s', (id, variant, row) => {
  const { dot, state, act } = play(id, variant, row);
  const { interventions, steps } = currentTrace(state);
  expect(act.type).toBe('request');
  expect(at(steps, at(interventions, dot.act - 1).step).at - state.playhead).toBeLessThan(500_000);
});
