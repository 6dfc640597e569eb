import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { instant, processId } from '../../../engine/kernel/ids';
import { vectorOf } from '../../../engine/kernel/vector';
import { laneLabel } from '../../../protocols/shared/lane-label';
import { describeLane, mostSpoken } from './describe-lane';
import { laneOf, leadsWith, votesFor } from './lane-fixture';

function spoken(lane, now, { language = 'en', marks = [], cuts = [] } = {}) {
  const drawn = { name: 'S1', lane, marks, cuts: vectorOf(cuts), next: { id: processId(2), name: 'S2' } };
  return describeLane(drawn, instant(now), createTranslator(language), { catalogue: 'raft' });
}
const follows = (era, more = {}) => ({ role: 'follows', era, onLane: laneLabel('raft', era), ...more });

describe('the description of a lane', () => {
  const lane = laneOf(
    [0, votesFor('S1', false)],
    [2000, { ...leadsWith(), onLane: laneLabel('raft', 1) }],
    [10_001_500, { life: 'down' }],
  );

  it('has the states in their order, with their times', () => {
    expect(spoken(lane, 11e6)).toBe(
      'Lane of S1. States: At 0 ms, seeks a leader or majority. At 2 ms, leads, term 1. At 10001.5 ms, dead.',
    );
    expect(spoken(lane, 11e6, { language: 'zh-CN' })).toContain('2 ms，担任 Leader，任期 1。');
  });

  it('has no state that begins now or later', () => {
    expect(spoken(lane, 2000)).toBe('Lane of S1. States: At 0 ms, seeks a leader or majority.');
  });

  it('leaves out what only the card shows, and states that took no time', () => {
    const stance = [{ id: 'story.plain', values: { text: 'secret' } }];
    const busy = laneOf([0, follows(1)], [1000, follows(1, { stance })], [2000, follows(2)], [2000, follows(3)]);
    expect(spoken(busy, 3000)).toBe('Lane of S1. States: At 0 ms, follows, term 1. At 2 ms, follows, term 3.');
  });

  it('has only the newest states of a long run, and counts the others', () => {
    const long = laneOf(...Array.from({ length: 500 }, (_, i) => [i * 1000, follows(i + 1)]));
    const text = spoken(long, 300_000);
    expect(text.match(/term/g)).toHaveLength(mostSpoken);
    expect(text).toMatch(/after 292 earlier: At 292 ms.* term 300\.$/);
  });

  it('names locks, pauses and ballots', () => {
    const proposes = { role: 'proposes', era: 18, onLane: laneLabel('paxos', 3) };
    const mixed = laneOf([0, { role: 'locked' }], [1000, { role: 'locked', life: 'paused' }], [2000, proposes]);
    expect(spoken(mixed, 3000)).toContain('At 0 ms, locked. At 1 ms, paused, locked. At 2 ms, proposes, ballot 3.');
  });

  it('has the marks that the playhead has reached', () => {
    const marks = [
      { at: 3000, token: { form: 'entry', label: 'abort', era: 'abort', final: true } },
      { at: 1000, token: { form: 'vote', label: 'S3', era: 'vacant', final: true } },
      { at: 2000, token: { form: 'entry', label: '1.1', era: 1, final: false } },
      { at: 4000, token: { form: 'entry', label: '1.1', era: 1, final: true } },
    ];
    expect(spoken(lane, 3000, { marks })).toMatch(
      /Marks: At 1 ms, votes for S3\. At 2 ms, 1\.1 \(not known to be committed\)\. At 3 ms, abort\.$/,
    );
  });

  it('has the cuts between it and the next lane', () => {
    const cuts = [[[1, 3]], [[1, 2]], [], [[1, 2]]].map((pairs, i) => ({ at: i * 1000, pairs }));
    expect(spoken(lane, 2500, { cuts })).toMatch(/Cuts: At 1 ms, cut off from S2\. At 2 ms, reaches S2 again\.$/);
  });
});
