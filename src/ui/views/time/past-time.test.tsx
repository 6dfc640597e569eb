import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Bar } from './lanes';
import { Deaths } from './past-time';
import type { TimeLayout } from './time-layout';

it('marks a crash even if the process is down for only a moment', () => {
  const bars = [
    { lane: 0, from: 0, to: 100, fill: 'blue' },
    { lane: 0, from: 100, to: 102, fill: null },
  ] as Bar[];
  const layout = { bar: 20, pitch: 30, firstLane: 0, left: 0, right: 500 } as TimeLayout;
  expect(renderToStaticMarkup(<Deaths {...{ bars, layout }} />)).toContain('d="M101.7 ');
});
