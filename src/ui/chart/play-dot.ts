import type { ChartData, ChartDot } from '../../engine/experiments/chart-data';
import type { Sentence } from '../../engine/kernel/sentence';
import { dotId } from '../../engine/runs/dot-id';
import type { ScenarioSource } from '../../engine/runs/registry';
import type { PageStore } from '../../state/page/contract';
import { playFromStart } from '../../state/page/open-and-play';
import { isSameDot } from './chart-layout';

/** Plays the scenario of a dot, with a way back to the current screen. The player must know its protocol. */
export function playDot(page: PageStore, parts: ScenarioSource['parts']): void {
  const { where, moveOn } = page.getState();
  moveOn((first) => {
    playFromStart(first, { id: dotId, parts });
    return { origin: { scenario: first.getState().scenario, route: where.route, back: where.back } };
  });
}

/** Such as "150–155 ms, run 17: 250 ms". */
export function dotTitle({ lanes }: ChartData, dot: ChartDot): Sentence {
  const lane = lanes.find(({ dots }) => dots.some((each) => isSameDot(each, dot)));
  const values = { seed: String(dot.seed) };
  // A lane that is not a row is an outcome, which the text of the dot names already.
  return lane?.id === dot.row
    ? { id: 'experiments.chart.title', values, parts: { lane: lane.label, value: dot.text } }
    : { id: 'experiments.chart.writeTitle', values, parts: { value: dot.text } };
}
