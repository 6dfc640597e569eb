import { describe, expect, it } from 'vitest';
import { toArray } from '../../../engine/kernel/vector';
import { liveCluster } from '../live/live-fixture';
import { isPaintingAct } from './partly-told';
import { currentScene, toldRun } from './told-run';

function afterKill(servers) {
  const cluster = liveCluster(`---\nservers: ${servers}\n---\nrun settled`);
  cluster.get().command('crash leader');
  return cluster;
}
const leadersIn = (state) =>
  toArray(toldRun(state).telling.scenes).filter(({ claim }) => claim.kind === 'serves').length;

describe('the story of an act', () => {
  it('is told in the frame after the one that paints the act, in a small cluster', async () => {
    const { get, watch } = afterKill(5);
    await watch(0.1);
    expect([currentScene(get()).claim.kind, isPaintingAct(get()), leadersIn(get())]).toEqual(['act.crash', true, 1]);
    await watch(0.1);
    expect([isPaintingAct(get()), leadersIn(get())]).toEqual([false, 2]);
  });

  it('shows the death first in a large cluster, and plays once the rest is told', async () => {
    const { get, watch } = afterKill(11);
    const { step } = get();
    const first = currentScene(get());
    expect([first?.step, leadersIn(get())]).toEqual([step, 1]);
    await watch(10, (state) => leadersIn(state) === 2);
    expect([get().step, leadersIn(get()), currentScene(get())]).toEqual([step, 2, first]);
    await watch(10);
    expect(get().step).toBeGreaterThan(step);
  });

  it('steps to the next sentence before that is told', () => {
    const { get } = afterKill(11);
    const death = currentScene(get());
    get().nextScene();
    expect(currentScene(get())).toBe(toArray(toldRun(get()).telling.scenes).find(({ step }) => step > death.step));
  });

  it('is whole in a Workbench that opens before it is told', () => {
    const { get } = afterKill(11);
    get().setManner({ isWorkbench: true });
    expect(leadersIn(get())).toBe(2);
  });

  it('is whole for a dialog, which may export it', async () => {
    const { get, clock, watch } = afterKill(11);
    clock.isCovered = () => true;
    await watch(0.1);
    expect(leadersIn(get())).toBe(2);
  });
});
