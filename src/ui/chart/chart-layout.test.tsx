import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../engine/i18n/translator';
import { textWidth } from '../../engine/text/text-width';
import { layOutChart, leastHeightOf, nearestDot } from './chart-layout';
import { ChartTable } from './chart-table';
import { DotMark } from './dot-mark';
import { PrintedChart } from './printed-chart';
import { tickText } from './time-axis';

const t = createTranslator('en');
const said = (text) => ({ id: 'none', values: {}, defaultText: text });
const laneOf = (id, times) => ({
  id,
  label: said(`Power cut, tickTime ${id}`),
  dots: times.map((ms, i) => ({ row: id, seed: i + 1, act: 1, ms, tone: 'plain', text: said(`${ms} ms`) })),
  isSpread: true,
  medianMs: times[1],
  publishedMs: 41_000,
  summary: said('the summary'),
  landmarks: [],
});
const chart = {
  question: said('Why?'),
  assumes: said('Simulated times. '.repeat(9)),
  axis: { label: said('time'), scale: 'log', fromMs: 10, toMs: 30_000, hasLonger: true },
  labelsHead: null,
  summariesHead: said('median'),
  lanes: [laneOf('a', [10, 100, 1000, 30_000, null]), laneOf('b', [20, 200]), laneOf('c', [30, 300])],
  bands: [],
  legend: [{ tone: 'broken', label: said('the legend') }],
  source: said('the paper'),
};
const laptop = { width: 1100, height: 600, textSize: 19 };

describe('the layout of a chart', () => {
  it.each([laptop, { width: 358, height: 380, textSize: 14 }, { width: 720, height: 230, textSize: 24 }])(
    'fits into $width × $height, and no ticks touch',
    (room) => {
      const { height, lanes, notes, axis, smallSize, top, bottom } = layOutChart(chart, room, t);
      expect(height).toBeLessThanOrEqual(room.height + 1);
      for (const { x, y } of lanes.flatMap(({ dots }) => dots))
        expect([x > 0, x < room.width, y > top, y < bottom]).not.toContain(false);
      for (const { x, text } of notes) expect(x + textWidth(text, smallSize)).toBeLessThan(room.width);
      const edges = axis.ticks.flatMap((ms) =>
        [-0.5, 0.5].map((side) => axis.scale(ms) + side * textWidth(tickText(ms), smallSize)),
      );
      expect(edges).toEqual(edges.toSorted((a, b) => a - b));
    },
  );

  it('grows beyond a room that is too low', () => {
    expect(layOutChart(chart, { ...laptop, height: 50 }, t).height).toBe(leastHeightOf(chart, laptop.width, t));
  });

  it('spaces powers of ten equally, and puts "longer" after the limit', () => {
    const [ten, hundred, thousand, limit, longer] = layOutChart(chart, laptop, t).lanes[0].dots.map(({ x }) => x);
    expect(thousand - hundred).toBeCloseTo(hundred - ten);
    expect(longer).toBeGreaterThan(limit + 10);
  });

  it('keeps each dot in its place when others come', () => {
    const fewer = {
      ...chart,
      lanes: chart.lanes.map((lane) => ({ ...lane, dots: lane.dots.slice(1), summary: null })),
    };
    expect(layOutChart(fewer, laptop, t).lanes[0].dots).toEqual(layOutChart(chart, laptop, t).lanes[0].dots.slice(1));
  });

  it('finds the nearest dot, but none that is far away', () => {
    const layout = layOutChart(chart, laptop, t);
    const wanted = layout.lanes[1].dots[1];
    expect(nearestDot(layout, [wanted.x + 20, wanted.y - 5], 44)).toBe(wanted);
    expect(nearestDot(layout, [wanted.x + 200, wanted.y], 44)).toBeNull();
  });
});

it('a hidden chart has its labels and assumptions, and nothing of the answer', () => {
  const markupOf = (isHidden) =>
    renderToStaticMarkup([
      <PrintedChart key="picture" chart={chart} isHidden={isHidden} {...laptop} />,
      <ChartTable key="table" chart={chart} isHidden={isHidden} />,
    ]);
  for (const answer of ['<circle', '<path', 'the summary', 'the legend', 'the paper', '41 s']) {
    expect(markupOf(false)).toContain(answer);
    expect(markupOf(true)).not.toContain(answer);
  }
  expect(markupOf(true)).toMatch(/tickTime a.*Simulated times/);
});

it('a hidden chart does not show an axis that fits its dots', () => {
  const fitted = { ...chart, axis: { ...chart.axis, scale: 'linear', fromMs: 240, toMs: 260 }, hiddenAxis: chart.axis };
  const markupOf = (isHidden) => renderToStaticMarkup(<PrintedChart chart={fitted} isHidden={isHidden} {...laptop} />);
  expect([false, true].map((isHidden) => markupOf(isHidden).includes('250 ms'))).toEqual([true, false]);
});

it('each tone has its own shape', () => {
  const shapes = ['plain', 'good', 'neutral', 'blocked', 'broken', 'published'].map((tone) =>
    renderToStaticMarkup(<DotMark tone={tone} x={9} y={9} radius={4} />).replace(/var\(.*?\)| fill-opacity=".*?"/g, ''),
  );
  expect(new Set(shapes).size).toBe(shapes.length);
});
