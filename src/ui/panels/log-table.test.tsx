import { expect, it } from 'vitest';
import { processId } from '../../engine/kernel/ids';
import type { PageStore } from '../../state/page/contract';
import { createPage } from '../../state/page/create-page';
import { playerOf } from '../../state/player/player-fixture';
import { markupIn } from '../page/page-fixture';
import { LogTable } from './log-table';

let page: PageStore;

it.each([
  [true, 6],
  [false, 6],
  [null, 5],
])('has a column for acknowledgements only if the protocol has them: %s', (acked, columns) => {
  page = createPage(playerOf(''));
  const cell = {
    key: '0',
    label: '1.1',
    long: '1.1',
    title: '/a',
    where: 'disk',
    committed: true,
    applied: true,
  } as const;
  const source = { process: processId(1), length: 1, at: () => ({ ...cell, acked }), snapshotEnd: 0, earlier: 0 };
  const table = markupIn(page, <LogTable source={source} />);
  expect(table.match(/<th scope="col"/g)).toHaveLength(columns);
  expect(table.match(/<td>|<td title|<th scope="row"/g)).toHaveLength(columns);
});
