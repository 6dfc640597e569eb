import { describe, expect, test } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { instant } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { endOf } from '../../../engine/runs/timeline';
import { playerOf } from '../../../state/player/player-fixture';
import { toldRun } from '../../../state/player/told-run';
import { easel } from './picture-fixture';
import { timeFile } from './time-svg';

const player = playerOf(
  '---\nservers: 3\n---\nrun settled\nS1 create /a "1"\nrun settled\ncrash leader\nrun settled\n',
);
player.getState().toEnd();
const state = player.getState();
const trace = currentTrace(state);
const whole = {
  run: toldRun(state),
  entry: state.entry,
  trace,
  from: instant(0),
  to: endOf(trace),
  title: 'A run & its <lanes>',
};

const drawn = (theme: 'light' | 'dark', language: 'en' | 'zh-CN' = 'en', part = whole): string =>
  timeFile(part, { theme, t: createTranslator(language) }, easel);

const heightOf = (svg: string): number => Number(/height="(\d+)"/.exec(svg)?.[1]);

describe('a picture of the time line', () => {
  test('needs no other files, style sheets or scripts', () => {
    for (const theme of ['light', 'dark'] as const) {
      const svg = drawn(theme);
      expect(svg.match(/https?:[^"]*/g)).toEqual(['http://www.w3.org/2000/svg']);
      expect(svg).not.toMatch(/var\(|currentcolor|class=|style=|NaN|undefined|Infinity/i);
      expect(svg).toContain('<title>A run &amp; its &lt;lanes&gt;</title>');
    }
    expect(drawn('dark')).not.toContain('#f4f2ec');
  });

  test('names each period in the language of the reader', () => {
    expect(drawn('light')).toContain('>epoch 2');
    expect(drawn('light', 'zh-CN')).toContain('集群不可写');
  });

  test('has several rows for a long run, and one for a few steps', () => {
    const lanes = (svg: string): number => svg.split('>S1</text>').length - 1;
    const few = drawn('light', 'en', { ...whole, from: endOf(trace) });
    expect(heightOf(drawn('light'))).toBeGreaterThan(heightOf(few));
    expect(lanes(few)).toBe(1);
  });
});
