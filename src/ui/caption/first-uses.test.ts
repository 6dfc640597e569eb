import { describe, expect, it } from 'vitest';
import { instant, type ProcessId, stepIndex } from '../../engine/kernel/ids';
import type { Cell } from '../../engine/kernel/story';
import { vectorOf } from '../../engine/kernel/vector';
import type { Lane, Scene } from '../../engine/story/telling';
import { claim, plainPlace } from '../../protocols/shared/story';
import { termsAt } from './first-uses';
import { firstDifference } from './marks-key';

const sentence = (id: string) => ({ id, values: {} });
const scene = (...terms: string[]): Scene => ({
  ...{ step: stepIndex(0), at: instant(0) },
  claim: claim('step', sentence('says'), 1, { terms: terms.map(sentence) }),
});

describe('the explanation of terms', () => {
  it('comes once, in scenes with room for it, and stays until the chapter ends', () => {
    const epoch = 'An epoch is the number of a reign.';
    const zxid = 'A zxid numbers a write.........';
    const scenes = [scene(epoch, zxid, 'P: proposer'), scene(epoch), scene(), scene(zxid)] as const;
    const chapters = [
      { title: null, scenes: scenes.slice(0, 3) },
      { title: null, scenes: scenes.slice(3) },
    ];
    const both = `${zxid}\u2003P: proposer`;
    const terms = scenes.map((each) => termsAt({ chapters, opening: null }, each, ({ id }) => id));
    expect(terms.map(({ text }) => text)).toEqual([epoch, both, both, '']);
    expect(terms.slice(0, 3).map(({ isNew }) => isNew)).toEqual([true, true, false]);
  });
});

describe('the key of the blocks', () => {
  const cell = (committed: boolean): Cell => ({ slot: 1, label: '1.1', era: 1, where: 'disk', committed });
  const lane = (id: number, spans: readonly (readonly [number, readonly Cell[]])[]): Lane => ({
    id: id as ProcessId,
    spans: vectorOf(spans.map(([at, cells]) => ({ at: instant(at), place: { ...plainPlace, cells } }))),
  });

  it('is needed once one server has committed what another has not', () => {
    const leader = lane(1, [
      [0, [cell(false)]],
      [30, [cell(true)]],
    ]);
    const follower = lane(2, [
      [10, [cell(false)]],
      [40, [cell(true)]],
    ]);
    expect(firstDifference([leader, follower])).toBe(30);
    expect(firstDifference([follower])).toBeNull();
    expect(firstDifference([follower, follower].map((each, i) => ({ ...each, id: i as ProcessId })))).toBeNull();
  });
});
