import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { historyOfRun } from '../../../engine/histories/history-of-run';
import { readHistory } from '../../../engine/histories/read-history';
import { verdictOn } from '../../../engine/histories/verdict';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { accessesIn } from '../explain/history/accesses';
import { verdictOn as consistencyOf } from '../explain/history/consistency';
import { operationsIn } from '../explain/history/operations';

const traceOf = (id) =>
  perform(scriptOf(readFileSync(new URL(`../scenarios/${id}.txt`, import.meta.url), 'utf8'), entries)).trace;

it.each([
  ['session-stale-read', 'sequential'],
  ['znode-multi', 'linearizable'],
  ['recipe-config', 'linearizable'],
  ['service-without-refuses-newer-client', 'neither'],
])('finds the history of %s %s, as Consistency does', (id, verdict) => {
  const trace = traceOf(id);
  const { operations, problems } = readHistory(historyOfRun(accessesIn(trace)));
  expect([problems, operations.length > 1, consistencyOf(operationsIn(trace))]).toEqual([[], true, verdict]);
  expect(verdictOn(operations)).toMatchObject({
    linearizable: verdict === 'linearizable',
    sequential: verdict !== 'neither',
    notes: [],
  });
});

it('counts a new session as another client', () =>
  expect(new Set(accessesIn(traceOf('recipe-master')).map(({ client }) => client))).toEqual(
    new Set(['A', 'A.2', 'B', 'ZooKeeper']),
  ));
