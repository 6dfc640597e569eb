import { describe, expect, it } from 'vitest';
import { advanced, arrivalsAfter, entryKey, poseOf, voteKey } from './arrivals';

const entry = { slot: 1, era: 1, label: '1.2', where: 'disk', committed: false };
const key = entryKey(entry);
const inSky = { x: 200, y: 0, height: 28 };
const inMemory = { key, x: 120, y: 80, height: 30 };
const onDisk = { key, x: 60, y: 140, height: 32 };

const card = (cells, marks, more = {}) => ({ place: { life: 'up', stance: [], earlier: 0, cells, ...more }, marks });
const empty = card([], []);
const saving = card([{ ...entry, where: 'memory' }], [inMemory]);
const saved = card([entry], [onDisk]);
const committed = card([{ ...entry, committed: true }], [onDisk]);
const poseAfter = (ms, mark, arrivals) => poseOf(mark, advanced(arrivals, ms));

describe('an entry', () => {
  it('lands in memory from the message that has brought it', () => {
    const arrivals = arrivalsAfter([], { before: empty, after: saving }, inSky);
    expect(poseAfter(0, inMemory, arrivals)).toEqual(inSky);
    expect(poseAfter(200, inMemory, arrivals).y).toBeCloseTo(40);
    expect(advanced(arrivals, 400)).toEqual([]);
  });

  it('shrinks into its place on the leader, where no message has brought it', () => {
    const { x, y, height } = poseOf(inMemory, arrivalsAfter([], { before: empty, after: saving }, null));
    expect([x, y]).toEqual([inMemory.x, inMemory.y]);
    expect(height).toBeGreaterThan(inMemory.height);
  });

  it('goes on to the disk from where it is, even if it has not reached the memory yet', () => {
    const halfway = advanced(arrivalsAfter([], { before: empty, after: saving }, inSky), 200);
    const arrivals = arrivalsAfter(halfway, { before: saving, after: saved }, null);
    expect(arrivals).toHaveLength(1);
    expect(poseOf(onDisk, arrivals)).toEqual(poseOf(inMemory, halfway));
  });

  it('drops onto the disk from above if the card had no room for it in memory', () => {
    const arrivals = arrivalsAfter([], { before: { ...saving, marks: [] }, after: saved }, null);
    expect(poseOf(onDisk, arrivals).y).toBeLessThan(onDisk.y - onDisk.height);
  });

  it('swells in its place when it is committed', () => {
    const arrivals = arrivalsAfter([], { before: saved, after: committed }, inSky);
    const { x, y, height } = poseAfter(250, onDisk, arrivals);
    expect([x, y]).toEqual([onDisk.x, onDisk.y]);
    expect(height).toBeGreaterThan(1.3 * onDisk.height);
    expect(poseAfter(500, onDisk, arrivals)).toBe(onDisk);
  });

  it('lands if it replaces an entry of another term', () => {
    const before = card([{ ...entry, era: 0 }], []);
    expect(poseOf(onDisk, arrivalsAfter([], { before, after: saved }, inSky))).toEqual(inSky);
  });

  it.each([
    ['nothing has changed', committed],
    ['the card only had no room for it', { ...committed, marks: [] }],
    ['it was among the earlier entries', card([], [], { earlier: 2 })],
  ])('stands still if %s', (_, before) => {
    expect(arrivalsAfter([], { before, after: committed }, inSky)).toEqual([]);
  });
});

it('a vote moves only when it changes', () => {
  const voting = (label) => card([], [{ ...inMemory, key: voteKey }], { stance: [{ form: 'vote', label }] });
  const counts = [empty, voting('S3'), voting('S1')].map(
    (before) => arrivalsAfter([], { before, after: voting('S3') }, null).length,
  );
  expect(counts).toEqual([0, 0, 1]);
});
