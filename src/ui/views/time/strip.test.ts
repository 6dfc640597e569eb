import { describe, expect, it } from 'vitest';
import type { Place } from '../../../engine/contract/story';
import { instant, processId, stepIndex } from '../../../engine/kernel/ids';
import { emptyVector, vectorOf } from '../../../engine/kernel/vector';
import { claim, plainPlace } from '../../../protocols/shared/story';
import { stripOf } from './strip';

const lane = (id: number, ...spans: readonly (readonly [at: number, place: Partial<Place>])[]) => ({
  id: processId(id),
  spans: vectorOf(spans.map(([at, place]) => ({ at: instant(at), place: { ...plainPlace, ...place } }))),
});
/** Ten seconds to read 100 microseconds. */
const reading = { seconds: [0, 10], instants: [instant(0), instant(100)], squeezed: [] };

describe('the strip of a run', () => {
  it('has a colour for each epoch, and a gap where a process is dead', () => {
    const { paths } = stripOf(
      {
        scenes: emptyVector(),
        lanes: [
          lane(1, [0, { role: 'leads', era: 1 }], [50, { life: 'down' }]),
          lane(2, [0, { role: 'follows', era: 1 }], [25, { era: 'vacant' }], [75, { role: 'leads', era: 7 }]),
        ],
      },
      reading,
    );
    expect(paths).toEqual([
      { look: 'era-1 is-solid', d: 'M0 15.5H199.2' },
      { look: 'era-1', d: 'M0 24.5H99.2' },
      { look: 'is-vacant', d: 'M100 24.5H299.2' },
      { look: 'era-2 is-solid', d: 'M300 24.5H399.2' },
    ]);
  });

  it('joins spans that look the same', () => {
    const lanes = [lane(1, [0, { era: 1 }], [30, { era: 1, earlier: 3 }])];
    const { paths } = stripOf({ lanes, scenes: emptyVector() }, reading);
    expect(paths).toEqual([{ look: 'era-1', d: 'M0 20H399.2' }]);
  });

  it('is red from where the run breaks a property', () => {
    const broken = claim('broken', { id: 'disagree', values: {} }, 1, { tone: 'broken' });
    const scenes = vectorOf([{ step: stepIndex(0), at: instant(60), claim: broken }]);
    expect(stripOf({ lanes: [lane(1, [0, {}])], scenes }, reading).paths).toEqual([
      { look: 'is-plain', d: 'M0 20H239.2' },
      { look: 'is-broken', d: 'M240 20H399.2' },
    ]);
  });
});
