import { expect, it } from 'vitest';
import { expandMediaQueries, hasBottomBar, shapeOf } from './window-shapes';

/** Evaluates a named query as a browser would. */
const matches = (name: string, window): boolean =>
  expandMediaQueries(`@media (--${name}) {`)
    .split(',')
    .some((query) =>
      [...query.matchAll(/\((?:(min|max)-)?(\w+): ([\w.]+)\)/g)].every(([, limit, feature, value]) => {
        if (feature === 'orientation') return value === (window.width > window.height ? 'landscape' : 'portrait');
        return limit === 'min'
          ? window[feature] >= Number.parseFloat(value)
          : window[feature] <= Number.parseFloat(value);
      }),
    );

it('gives a window the same shape in style sheets as in the code', () => {
  const edges = [320, 499, 500, 559, 560, 625, 626, 700, 701, 739, 740, 1100, 1101];
  for (const window of edges.flatMap((width) => edges.map((height) => ({ width, height })))) {
    const names = ['laptop', 'upright', 'sideways', 'bottom-bar'].filter((name) => matches(name, window));
    expect(names, JSON.stringify(window)).toEqual([shapeOf(window), ...(hasBottomBar(window) ? ['bottom-bar'] : [])]);
  }
  expect(() => expandMediaQueries('@media (--watch) {')).toThrow('Unknown media query (--watch)');
});
