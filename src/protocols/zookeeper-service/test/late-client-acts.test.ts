import { describe, expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { toArray } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import { createPlayer } from '../../../state/player/create-player';
import { stillClock } from '../../../state/player/player-fixture';
import { sourceOf } from '../../../state/player/source-fixture';
import { narrationOf } from '../../../state/player/story/narration-of';
import { ensemblePast } from '../explain/story/ensemble-past';

function played(acts, client = 'start: later') {
  const text = `---\n{servers: 3, clients: {C1: {shuffle: off, ${client}}}}\n---\nrun settled\n${acts}\nrun 1s\n`;
  const { getState } = createPlayer({ entries, scenarios: [sourceOf('run', text)] }, stillClock());
  getState().seekStep(getState().scriptEnd);
  expect(getState().problem).toBeNull();
  return getState();
}

/** What the story says at the last act. */
function lastActClaim(state) {
  const { step } = toArray(currentTrace(state).interventions).at(-1);
  return toArray(narrationOf(state).everyStep.telling.scenes).findLast((scene) => scene.step <= step).claim.says;
}

const actsOfServers = (state) => toArray(ensemblePast(currentTrace(state)).interventions).map(({ act }) => act);
const joined = 'start C1\nrun 1s\n';

describe('an act that names a late client', () => {
  it.each([
    'latency S2 S1 40ms\nlatency S2 S3 40ms\nlatency S2 C1 40ms',
    'latency C1 S1 40ms\nlatency C1 S2 40ms\nlatency C1 S3 40ms',
    'latency S1 C1 40ms',
    'slow S1 C1 10x',
    'loss C1 S1 20%',
    'cut S1 C1',
    'cut S1 C1\nheal S1 C1',
    'partition C1 / S1 S2 S3',
  ])('is told as for a client that was there from the start: %j', (acts) => {
    expect(lastActClaim(played(joined + acts))).toEqual(lastActClaim(played(`run 1s\n${acts}`, 'timeout: 30s')));
  });

  it.each(['latency S1 C1 40ms', 'cut C1 S1', 'isolate C1\nheal C1', 'C1 ls /\ndelay CALL by 5ms'])(
    'is hidden from the story of the servers: %j',
    (acts) => {
      expect(actsOfServers(played(joined + acts)).filter(({ type }) => type !== 'request')).toEqual([]);
    },
  );

  it('still separates the servers of a partition', () => {
    expect(actsOfServers(played(`${joined}partition S1 C1 / S2 S3`))).toMatchObject([{ groups: [[1], [2, 3]] }]);
  });
});
