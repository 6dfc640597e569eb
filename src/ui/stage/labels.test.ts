import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runClock } from './flight-clock';
import { areaOf, areTouching } from './flights';
import { chooseLabels } from './labels';

const height = 20;

/** A message that flies straight from one x to another. Its name makes it three times as wide. */
function candidate(
  id,
  { from = 0, to = 400, y = 0, sentAt = 0, at = 100, weight = 1, text = String(id), ...more } = {},
) {
  const flight = {
    ...{ id, sentAt, at, sunkAt: at + 20, hiddenAt: at, tokens: [], course: [0, 1], stopsAt: 1, between: [0, 1000] },
    progress: more.progress ?? runClock({ sentAt, at }),
    way: { length: Math.abs(to - from), at: (share) => ({ x: from + share * (to - from), y }) },
  };
  return {
    weight,
    text,
    choices: [
      { ...flight, look: 'pill', width: 90 },
      { ...flight, look: 'marks', width: 30 },
    ],
  };
}
function looksOf(...messages) {
  const labels = chooseLabels(
    messages.map((message, id) => candidate(id, message)),
    height,
  );
  return messages.map((_, id) => labels.get(id)?.look ?? 'dot').join(' ');
}

it('labels the three heaviest of four messages that fly far apart', () => {
  expect(looksOf(...[0, 1, 2, 3].map((weight) => ({ weight, y: 100 * weight })))).toBe('dot pill pill pill');
});

it('labels one copy of a broadcast, then a lighter message, and then more copies', () => {
  const copies = [0, 100, 200].map((y) => ({ y, weight: 2, text: 'PROPOSAL' }));
  expect(looksOf(...copies, { y: 300, text: 'ACK' })).toBe('pill pill dot pill');
});

it('leaves out a name that has no room, and the whole label of a message that crosses another', () => {
  expect(looksOf({ weight: 2 }, { from: 70, to: 470 }, { from: 400, to: 0 })).toBe('pill marks dot');
});

it('sees two labels cross within a thousandth of their time', () => {
  const progress = (now) => Math.min(1, Math.max(0, (now - 51) * 10));
  expect(looksOf({ progress }, { from: 400, to: 0, progress })).toBe('pill dot');
});

it('lets a label sink until its answer leaves', () => {
  const answer = candidate(1, { from: 400, to: 0, sentAt: 105, at: 200 });
  const labels = chooseLabels([candidate(0), answer], height);
  expect([labels.get(0).hiddenAt, labels.get(1).hiddenAt]).toEqual([105, 220]);
});

it('never shows more than three labels, or two that touch', async () => {
  const [x, time] = [fc.nat(600), fc.nat(150)];
  const message = fc.record({ from: x, to: x, y: fc.nat(150), sentAt: time, takes: time, weight: fc.nat(3) });
  await fc.assert(
    fc.property(fc.array(message, { maxLength: 30, size: 'max' }), (messages) => {
      const candidates = messages.map((each, id) => candidate(id, { ...each, at: each.sentAt + each.takes + 1 }));
      const labels = [...chooseLabels(candidates, height).values()];
      return Array.from({ length: 640 }, (_, i) => i / 2).every((now) => {
        const shown = labels.filter(({ sentAt, hiddenAt }) => sentAt <= now && now < hiddenAt);
        const areas = shown.map((flight) => areaOf(flight, now, height));
        return areas.length <= 3 && areas.every((a, i) => !areas.slice(0, i).some((b) => areTouching(a, b)));
      });
    }),
  );
});
