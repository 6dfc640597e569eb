import { expect, it } from 'vitest';
import { assert } from '../../../engine/kernel/assert';
import { instant, stepIndex } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import { beginLockStep } from '../../../state/page/compare/lock-step';
import { pairOf } from '../../../state/page/compare/pair';
import type { PageStore } from '../../../state/page/contract';
import { createPage } from '../../../state/page/create-page';
import { playerOf, stillClock } from '../../../state/player/player-fixture';
import { markupIn } from '../../../ui/page/page-fixture';
import { useDifferences } from './use-differences';

let page: PageStore;

it('leads on from a moment at which the second run has no step', () => {
  const runOf = (seed: number) => playerOf(`---\nservers: 3\nseed: ${seed}\n---\nrun 400ms\n`);
  const first = runOf(1);
  const [missed, harmed] = [instantOf(currentTrace(first.getState()), stepIndex(10)), instant(300_000)];
  page = createPage(first);
  beginLockStep(page, runOf(2), stillClock(), {
    moments: [
      { kind: 'rule', at: [missed, missed] },
      { kind: 'harm', at: [harmed, harmed] },
    ],
  });
  const pair = pairOf(page);
  assert(pair !== null, 'two runs are shown');
  pair.stopApart(missed, missed);
  // Without a browser, React reads the initial state of a store.
  for (const run of pair.runs) run.getInitialState = run.getState;
  // biome-ignore lint/correctness/noComponentHookFactories: the test renders it once
  const Next = () => useDifferences(pair).next?.kind;
  expect(markupIn(page, <Next />)).toBe('harm');
});
