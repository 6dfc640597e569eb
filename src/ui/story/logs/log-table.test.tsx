import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { story } from '../../../protocols/zookeeper/explain/story/story';
import { create, cutOff, runOf } from '../../../protocols/zookeeper/test/run-fixture';
import { layoutOf } from './layout';
import { Logs } from './log-table';
import { sheetOf } from './sheet';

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

it('takes smaller text in a low room, if that shows more slots', () => {
  const { head } = runOf(
    { servers: 3 },
    1000,
    ...['/seat1', '/seat2', '/seat3'].flatMap((path) => [create(3, path), 100]),
  );
  const room = { width: 21.4, height: 7.5, textSize: 16 };
  const { columns } = layoutOf(sheetOf(story, head.world), room, { marked: null, opened: [] }, createTranslator('en'));
  expect(columns.map(({ isFold }) => isFold)).toEqual([false, false, false]);
});

it('shows a command as text', () => expect(markup(null)).toContain('create /&lt;b&gt;'));
