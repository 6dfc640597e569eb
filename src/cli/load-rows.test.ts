import { expect, it } from 'vitest';
import { loadRows } from './load-rows';

it('refuses a table as rows, and not as a scenario, if no row of it can be read', async () => {
  const text = 'server,myid,epoch,zxid\nnorth,1.0E+00,2,17\nsouth,2.0E+00,2,19\n';
  const loaded = await loadRows({ file: 'table.csv', text }, 'en');
  expect(loaded?.notes.at(-1)).toMatchObject({ id: 'rows.refused', values: { line: 2 } });
});
