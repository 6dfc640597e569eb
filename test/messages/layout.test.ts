import { describe, expect, it } from 'vitest';
import { replay, rewind } from '../../src/engine/kernel/run';
import { boxText } from '../../src/engine/messages/box-text';
import { nextArrowStep, xOfStep } from '../../src/engine/messages/layout';
import { placeStep } from '../../src/engine/messages/place-step';
import { rowsOf, sceneOfRow, wrap } from '../../src/engine/messages/rows';
import { sceneOf, sceneOfSheet } from '../../src/engine/messages/scene';
import { emptySheet } from '../../src/engine/messages/sheet';
import { act, actAfter, ms, order, p1, p2, p3, runFor } from '../kernel/toy';
import { booted, drawn, exchangeIn, fates, lane, layoutOf, options, repeating, tell } from './talking-toys';

const pinging = (time) => runFor(repeating(booted(), 'clock'), ms(time));
const everything = { ...options, showsAll: true };

describe('the layout of messages', () => {
  it('shows at each step what a run that ends there shows', () => {
    const busy = runFor(tell(tell(tell(repeating(pinging(40), 'bell'), 'spare'), 'beg', [p2, p3]), 'ping!'), ms(40));
    const trace = runFor(act(busy, { type: 'die', process: p2 }), ms(40));
    for (let step = 0; step < trace.steps.length; step++)
      expect(drawn(trace, {}, step)).toEqual(drawn(replay(rewind(trace, step))));
  });

  it('ends an arrow in flight at the playhead', () => {
    const trace = runFor(tell(booted(), 'hello'), ms(25));
    expect(drawn(trace, {}, 3).arrows).toMatchObject([
      { fate: 'flying', ended: null, x2: xOfStep(layoutOf(trace), 3) },
    ]);
  });

  it.each([20, 52])('ends an arrow in flight just before its receiver, with lanes %i apart', (lanePitch) => {
    const layout = layoutOf(tell(booted(), 'hello', [p3]));
    const { arrows, lanes } = sceneOf(layout, { left: 0, right: 999, playhead: 3, lanePitch });
    expect(lanes[2].y - arrows[0].y2).toBe(lanePitch / 4);
  });

  it('fills a row only up to the playhead', () => {
    const trace = runFor(tell(booted(), 'beg'), ms(25));
    const [row] = wrap(exchangeIn(trace), options, { from: 0, to: 99, width: 999 });
    expect(sceneOfRow(row, { playhead: 3 }).arrows).toEqual(drawn(trace, {}, 3).arrows);
  });

  it('breaks rows at the same steps if all labels have one width', () => {
    const trace = [...'abcdefghij'].reduce((run, text) => runFor(tell(run, text), ms(25)), booted());
    const [key, worksheet] = [undefined, 150].map((labelWidth) =>
      rowsOf(exchangeIn(trace), { ...options, labelWidth }, { from: 0, to: 99, width: 400 }).map(({ boxes }) =>
        boxes.map(({ step }) => step),
      ),
    );
    expect(key.length).toBeGreaterThan(1);
    expect(worksheet).toEqual(key);
  });

  it('never draws two arrows of a broadcast on one line', () => {
    for (let between = 0; between < 12; between++) {
      const sent = tell(booted(), 'hello', [p2, p3]);
      const exchange = exchangeIn(runFor(sent, ms(25)));
      const sheet = emptySheet(sent.setup, options);
      for (const step of exchange.steps) {
        placeStep(sheet, step);
        // Steps on other lanes would take this room.
        if (step.arrivals.length > 0) sheet.x += 8 * between;
      }
      const [near, far] = sceneOfSheet(sheet, { left: 0, right: 999, playhead: 99 }, 0).arrows;
      const passes = far.x1 + ((far.x2 - far.x1) * (near.y2 - far.y1)) / (far.y2 - far.y1);
      expect(Math.abs(passes - near.x2)).toBeGreaterThan(8);
    }
  });

  it('breaks the lanes only for a long wait', () => {
    const paused = actAfter(order(booted(), p1), ms(20), { type: 'pause', process: p1 });
    expect(drawn(actAfter(paused, ms(2000), { type: 'resume', process: p1 })).breaks.map(({ text }) => text)).toEqual([
      '2 s',
    ]);
  });

  it('leaves out a hidden lane with its messages', () => {
    const scene = drawn(runFor(tell(tell(booted(), 'beg'), 'hello', [p2, p3]), ms(25)), { lanes: [p1, p3] });
    expect([lane(scene, p1), fates(scene)]).toEqual([['hello'], ['hello used']]);
  });

  it('finds in a window exactly what reaches into it', () => {
    const trace = runFor(
      act(runFor(tell(act(pinging(1), { type: 'pause', process: p3 }), 'slow', [p3]), ms(6000)), {
        type: 'resume',
        process: p3,
      }),
      ms(1),
    );
    const [layout, whole] = [layoutOf(trace, everything), drawn(trace, everything)];
    for (let left = 0; left < layout.width; left += 3001) {
      const right = left + 700;
      const { arrows, boxes } = sceneOf(layout, { left, right, playhead: layout.length });
      expect(arrows).toEqual(whole.arrows.filter(({ x1, x2 }) => x1 <= right && x2 >= left));
      expect(boxes).toEqual(whole.boxes.filter(({ x, width }) => x <= right && x + width >= left));
    }
  });

  it('goes from arrow to arrow', () => {
    const layout = layoutOf(runFor(tell(booted(), 'beg'), ms(25)));
    expect([0, 4, 5].map((step) => nextArrowStep(layout, step, 1))).toEqual([4, 5, null]);
    expect([5, 4].map((step) => nextArrowStep(layout, step, -1))).toEqual([4, null]);
  });

  it.each(['x', '值', '😀'])('clips a long value of %s, and keeps what follows it', (letter) => {
    const { text, width } = boxText(
      { id: 'exchange.retries', values: { label: letter.repeat(5000), count: 7 } },
      options.t,
    );
    expect(text).toMatch(new RegExp(`^${letter}+…, again ×7$`, 'u'));
    expect(width).toBeLessThan(360);
  });

  it('wraps one wide step, and repeats the label of each arrow in the row in which it ends', () => {
    const texts = Array.from({ length: 20 }, (_, i) => `entry ${i}`);
    const trace = runFor(order(booted(), p1, ...texts.map((text) => ({ type: 'hint', to: p2, text }))), ms(25));
    const rows = rowsOf(exchangeIn(trace), options, { from: 0, to: 99, width: 400 });
    expect(Math.max(...rows.map(({ right }) => right))).toBe(400);
    const labels = rows.flatMap(({ arrows, boxes }) =>
      arrows.filter(({ fate }) => fate === 'used').map(({ box }) => boxes.find(({ key }) => key === box)),
    );
    expect(labels.map(({ text }) => text).sort()).toEqual(texts.sort());
    expect(labels[0].kind).toBe('continued');
  });

  it('begins a range with the processes that are down', () => {
    const trace = tell(act(booted(), { type: 'crash', process: p3 }), 'hello');
    const [row] = rowsOf(exchangeIn(trace), options, { from: 4, to: 4, width: 400 });
    expect(row.lines.map(({ life }) => life)).toEqual(['up', 'up', 'down']);
  });

  it('refuses a range by its rows, and not by its steps', () => {
    const [exchange, range] = [exchangeIn(pinging(4000)), { from: 0, to: 9999, width: 400 }];
    expect(rowsOf(exchange, options, range)).toHaveLength(1);
    expect(rowsOf(exchange, everything, range)).toBeNull();
  });
});
