import { expect, it } from 'vitest';
import { readPaste } from '../../../../engine/runs/shell-line';
import { shell } from '../shell';

const zk = '[zk: localhost:2181(CONNECTED) 0] ';

it.each([
  ['create /shop open', ' # our first znode'],
  ['create /shop', ' #our first znode'],
  ['create -e /a', '　＃创建临时节点'],
  ['create /a 1', ' //创建节点'],
  ['create /a 1', '    创建节点'],
  ['create /a "x # y"', ' （第一个）'],
  ['create /a #fff', ' <-- white'],
  ['get /a', ' -- no watch'],
  ['ls /', ' #root'],
])('after a prompt, %j runs without %j', (command, remark) => {
  expect(readPaste([zk + command + remark], shell)).toMatchObject({
    commands: [command],
    note: { values: { remarks: 1 } },
  });
  expect(readPaste([command + remark], shell)).toMatchObject({ commands: [command + remark], note: null });
});

it.each([
  'create /a #fff',
  'set /a #',
  'set /a -v 1 #话题',
  'set /a //host/x',
  'create /a (1) world:anyone:r',
  'ls //a',
  'set /a -- #x',
])('%j has no remark', (command) =>
  expect(readPaste([zk + command], shell)).toMatchObject({ commands: [command], note: null }),
);
