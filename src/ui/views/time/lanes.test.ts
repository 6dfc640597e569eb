import { describe, expect, it } from 'vitest';
import { lengthOf, type Reading } from '../../../engine/story/reading';
import { playerOf } from '../../../state/player/player-fixture';
import { toldRun } from '../../../state/player/story/told-run';
import { measure } from '../../layout/measures';
import { laneOf, leadsWith, votesFor } from './lane-fixture';
import { barsOf, cutLines, outlinePaths } from './lanes';
import { timeLayout } from './time-layout';
import { timeScale } from './time-scale';

const endOf = ({ instants }: Reading): number => instants.at(-1) ?? 0;
const setup = '---\ntitle: {en: "Three servers"}\nservers: 3\n---\nrun settled\n';

function drawn(commands: string) {
  const { telling, reading } = toldRun(playerOf(setup + commands).getState());
  const layout = timeLayout(measure({ width: 1440, height: 900 }, false), ['S1', 'S2', 'S3']);
  return { telling, layout, scale: timeScale(reading, [0, lengthOf(reading)], layout) };
}

describe('the lanes', () => {
  it('are amber until a leader serves, then solid for the leader and dotted after its death', () => {
    const { layout, scale } = drawn('');
    const end = endOf(scale.reading);
    const lane = laneOf([0, votesFor('S3', true)], [end / 3, leadsWith()], [end / 2, { life: 'down' }]);
    const fills = barsOf(lane, 0, scale, layout.right).map(({ fill }) => fill);
    expect(fills).toEqual(['var(--vote-mid)', 'var(--e1)', null]);
  });

  it('have a dashed outline without a leader, a whole one in an epoch, and none without an epoch', () => {
    const { layout, scale } = drawn('');
    const outlinesOf = (place) => outlinePaths(barsOf(laneOf([0, place]), 0, scale, layout.right), layout);
    expect(outlinesOf(votesFor('S3', true))).toMatchObject([{ colour: 'var(--vote-line)', isDashed: true }]);
    expect(outlinesOf({ role: 'follows', era: 2 })).toMatchObject([{ colour: 'var(--e2-line)', isDashed: false }]);
    expect(outlinesOf({ role: 'joining' })).toEqual([]);
    expect(outlinesOf({ life: 'paused' })).toMatchObject([{ colour: 'var(--ink-3)' }]);
  });

  it('have a line between them while their processes cannot reach each other', () => {
    const { telling, layout, scale } = drawn('partition S1 / S2 S3\nrun 5ms\nheal\nS2 create /a "1"\nrun settled\n');
    const [line, ...others] = cutLines(telling, scale, layout);
    expect(others).toEqual([]);
    expect(line?.below).toBe(0);
    expect(line?.to).toBeGreaterThan(line?.from ?? 0);
    expect(line?.to).toBeLessThan(layout.right);
  });

  it.each(['cut S1 -> S3', 'cut S1 -> S2', 'cut S1 S3'])(
    'have no line after %s, because neighbours are still linked',
    (cut) => {
      const { telling, layout, scale } = drawn(`${cut}\nrun settled\n`);
      expect(cutLines(telling, scale, layout)).toEqual([]);
    },
  );
});
