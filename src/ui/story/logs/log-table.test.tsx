import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { story } from '../../../protocols/zookeeper/explain/story/story';
import { create, cutOff, runOf } from '../../../protocols/zookeeper/test/run-fixture';
import { Logs } from './log-table';

const { world } = runOf(
  { servers: 3 },
  1000,
  create(3, '/a'),
  100,
  cutOff(2, 1),
  cutOff(2, 3),
  create(3, '/<b>'),
  100,
).head;
const markup = (marked) => renderToStaticMarkup(<Logs story={story} world={world} marked={marked} />);

it('puts the sides of a cut together, with a line between them', () =>
  expect(
    [...markup(null).matchAll(/<tr data-life="up"( data-cut)?.*?<b>(\w+)/g)].map(([, cut, name]) => [name, !!cut]),
  ).toEqual([
    ['S1', false],
    ['S3', false],
    ['S2', true],
  ]));

it('rings the entries that a command, a label or a path names', () => {
  const rings = (marked) => markup(marked).split('data-marked').length - 1;
  expect([null, 'create/a', '1.2', '/a', '1'].map(rings)).toEqual([0, 3, 2, 3, 0]);
});

it('shows a command as text', () => expect(markup(null)).toContain('create /&lt;b&gt;'));
