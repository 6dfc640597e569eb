import { describe, expect, it } from 'vitest';
import { pagesOf, spanOfSteps } from '../../src/engine/messages/diagram/diagram';
import { labelText } from '../../src/engine/messages/diagram/label-text';
import { diagramAt, nextArrowStep } from '../../src/engine/messages/diagram/live-layout';
import { textWidth } from '../../src/engine/text/text-width';
import { act, actAfter, ms, order, p1, p2, p3, runFor } from '../kernel/toy';
import {
  booted,
  columns,
  drawn,
  drawWhole,
  exchangeIn,
  layoutOf,
  options,
  repeating,
  rowTexts,
  stillDiagram,
  tell,
} from './talking-toys';

const settled = (trace) => runFor(trace, ms(25));
const still = (trace, more = {}) => stillDiagram(exchangeIn(trace), options, { from: 0, to: 9999, ...more });
const textsIn = ({ shapes }) => shapes.flatMap(({ text }) => text ?? []);

/** A message waits for P3, while P1 and P2 exchange so many others. */
function heldUp(count) {
  let trace = runFor(tell(act(booted(), { type: 'pause', process: p3 }), 'slow', [p3]), ms(15));
  for (let i = 0; i < count; i++) trace = runFor(tell(trace, `entry ${i}`), ms(15));
  return settled(act(trace, { type: 'resume', process: p3 }));
}

describe('the sequence diagram', () => {
  it('gives one row to a broadcast, to equal answers and to equal marks', () => {
    expect(rowTexts(drawn(settled(tell(booted(), 'beg', [p2, p3]))))).toEqual([
      'beg: P1 to P2, P3',
      'no: P2, P3 to P1, ignored',
    ]);
    expect(textsIn(drawn(settled(tell(booted(), 'ping!', [p2, p3]))).rows.at(-1))).toEqual(['commits']);
  });

  it('keeps rival requests apart', () => {
    const trace = settled(order(tell(booted(), 'mine'), p3, { type: 'hint', to: p2, text: 'mine' }));
    expect(rowTexts(drawn(trace))).toEqual(['mine: P1 to P2', 'mine: P3 to P2']);
  });

  it('lets a row float at the bottom until a message arrives', () => {
    const trace = order(tell(booted(), 'hello'), p2, { type: 'answer' });
    expect(rowTexts(drawn(trace))).toEqual(['P2: answers yes', 'hello: P1 to P2, in flight']);
    expect(rowTexts(drawn(settled(trace)))).toEqual(['P2: answers yes', 'hello: P1 to P2']);
  });

  it.each([
    [0, [], 1],
    [1, ['slow'], 1],
    [6, ['slow'], 2],
  ])('bends a message that %i others overtake, with the label %j and %i lines', (count, label, lineCount) => {
    const { rows, behind } = drawn(heldUp(count));
    expect([rows.at(-1).type, textsIn(rows.at(-1))]).toEqual(['late', label]);
    expect(behind.filter(({ stroke }) => stroke !== 'line')).toHaveLength(lineCount);
  });

  it('labels answers beside a dot if all of them bend', () => {
    const answered = runFor(tell(booted(), 'beg', [p2, p3]), ms(15));
    const { rows } = drawn(settled(act(answered, { type: 'crash', process: p1 })));
    const [{ x, width }] = rows.find(({ text }) => text.endsWith('ends below')).targets;
    expect(options.lanes[1].x - x - width).toBeLessThan(20);
  });

  it('gives a row only to a long wait', () => {
    const paused = actAfter(order(booted(), p1), ms(20), { type: 'pause', process: p1 });
    const trace = actAfter(paused, ms(2000), { type: 'resume', process: p1 });
    expect(rowTexts(drawn(trace))).toEqual(['P1: paused', '2 s later', 'P1: resumes']);
  });

  it('leaves out the messages of a hidden lane, and those within a lane', () => {
    const trace = settled(tell(tell(booted(), 'beg'), 'hello', [p2, p3]));
    expect(rowTexts(drawn(trace, columns([p1], [p3])))).toEqual(['hello: P1 to P3']);
    expect(rowTexts(drawn(trace, columns([p1, p2], [p3])))).toEqual(['hello: P12 to P3']);
  });

  it('draws in a window exactly the rows that reach into it, and a bend that passes', () => {
    const diagram = diagramAt(layoutOf(heldUp(5)), 999);
    for (let top = 90; top < diagram.height - 50; top += 37) {
      const { rows, behind } = drawWhole(diagram, { top, bottom: top + 40 });
      expect(rows).toEqual(drawWhole(diagram).rows.filter((row) => row.top < top + 40 && row.top + row.height > top));
      expect(behind.filter(({ stroke }) => stroke !== 'line')).toHaveLength(1);
    }
  });

  it('lights the row of a step, and knows where it is', () => {
    const diagram = diagramAt(layoutOf(settled(tell(booted(), 'beg'))), 5);
    const lit = drawWhole(diagram, { lit: new Set([5]) }).rows.filter(({ shapes }) =>
      shapes.some(({ stroke }) => stroke === 'highlight'),
    );
    expect(rowTexts({ rows: lit })).toEqual(['no: P2 to P1, ignored']);
    expect(spanOfSteps(diagram, 5, 5)).toEqual({ top: lit[0].top, bottom: lit[0].top + lit[0].height });
  });

  it('goes from arrow to arrow', () => {
    const layout = layoutOf(settled(tell(booted(), 'beg')));
    expect([0, 4, 5].map((step) => nextArrowStep(layout, step, 1))).toEqual([4, 5, null]);
    expect([5, 4].map((step) => nextArrowStep(layout, step, -1))).toEqual([4, null]);
  });

  it.each(['x', '值', '😀'])('clips a long value of %s, and keeps what follows it', (letter) => {
    const { text } = labelText({ id: 'exchange.pair', values: { first: letter.repeat(5000), second: 7 } }, options.t);
    expect(text).toMatch(new RegExp(`^${letter}+…: 7$`, 'u'));
    expect(textWidth(text, 13, true)).toBeLessThan(330);
  });
});

describe('a diagram on paper', () => {
  it('begins a range with the processes that are down, and the messages in flight', () => {
    const trace = settled(tell(act(booted(), { type: 'crash', process: p3 }), 'hello'));
    const { rows, behind } = drawWhole(still(trace, { from: 5 }));
    expect(behind.slice(0, 3).map(({ dash }) => dash !== undefined)).toEqual([false, false, true]);
    expect(rows.map((row) => [row.type, textsIn(row)])).toEqual([['late', ['hello']]]);
  });

  it('has no heading for steps that show nothing', () => {
    const trace = tell(runFor(repeating(booted(), 'clock'), ms(25)), 'hello');
    const headings = [3, 4, trace.steps.length - 1].map((step, i) => ({ step, text: () => 'ABC'[i] }));
    expect(rowTexts(drawWhole(still(trace, { headings })))).toEqual(['A', 'C', 'hello: P1 to P2, in flight']);
  });

  it('has no heading for a step that only ends an arrow above it, and numbers the others', () => {
    const trace = tell(settled(tell(booted(), 'hello')), 'bye');
    const headings = [3, 4, 5].map((step) => ({ step, text: (number) => `${number}. Step ${step}` }));
    expect(rowTexts(drawWhole(still(trace, { headings })))).toEqual([
      '1. Step 3',
      'hello: P1 to P2',
      '2. Step 5',
      'bye: P1 to P2, in flight',
    ]);
  });

  it('shows the label of a short bend with the step that ends it', () => {
    const diagram = still(heldUp(0));
    const { rows } = drawWhole(diagram, spanOfSteps(diagram, diagram.step, diagram.step));
    expect(rows.flatMap(textsIn)).toEqual(['slow', 'resumes']);
  });

  it('breaks pages between rows, and never below a heading', () => {
    const diagram = still(heldUp(9), { headings: [5, 9, 13, 17].map((step) => ({ step, text: () => 'Part' })) });
    for (let height = 60; height < 200; height += 13) {
      const pages = pagesOf(diagram, { firstHeight: 40, height });
      const rows = pages.map((page) => drawWhole(diagram, page).rows);
      expect(rows.flat()).toEqual(drawWhole(diagram).rows);
      expect(rows.map((each) => each.at(-1).type)).not.toContain('heading');
      expect(pages.filter(({ top, bottom }, i) => bottom - top > (i === 0 ? 40 : height))).toEqual([]);
    }
  });
});
