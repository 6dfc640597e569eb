import { describe, expect, it } from 'vitest';
import type { Trace } from '../../../engine/kernel/trace';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { serviceEntry } from '../entries';
import { verdictOn } from '../explain/history/consistency';
import { operationsIn } from '../explain/history/operations';
import type { Service } from '../model/state';
import { barsIn } from '../panels/consistency/bars';

const clients = 'clients: {A: {servers: [S1]}, B: {servers: [S2]}}';

/** A writes, and later B reads from a server that the leader cannot reach. */
function afterCut(write: string, read: string, before = 'run 1ms') {
  const front = ['---', 'servers: 3', clients, 'znodes: {/x: old, /y: ""}', '---'];
  const lines = ['run settled', before, 'run 50ms', 'cut S3 S2', `A ${write}`, 'run 50ms', `B ${read}`, 'run 50ms'];
  const trace = perform(scriptOf([...front, ...lines].join('\n'), [serviceEntry])).trace as unknown as Trace<Service>;
  const { bars, stale } = barsIn(trace);
  const unchecked = bars.flatMap(({ kind, text }) => (kind === 'other' ? text : []));
  return { verdict: verdictOn(operationsIn(trace)), missed: stale.map(([, { text }]) => text), unchecked };
}

describe('the history of a run', () => {
  it.each([
    ['create /x/c', 'stat /x', 'create /x/c'],
    ['create /x/c', 'get -s /x', 'create /x/c'],
    ['set /x n', 'ls -s /x', 'set /x n'],
    ['setAcl /x world:anyone:c', 'get /x', 'setAcl /x'],
    ['setAcl /x world:anyone:r', 'getAcl /x', 'setAcl /x'],
  ])('finds that after %s, the Stat of %s is stale', (write, read, missed) => {
    expect(afterCut(write, read)).toEqual({ verdict: 'sequential', missed: [missed], unchecked: [] });
  });

  it('is linearizable if the missed write leaves the Stat as it is', () => {
    const found = afterCut('create /y/c', 'stat /x', 'A setAcl /x world:anyone:r');
    expect(found).toEqual({ verdict: 'linearizable', missed: [], unchecked: [] });
  });

  it('names a read that it cannot check', () => {
    const { unchecked } = afterCut('setAcl /x world:anyone:r', 'get /x', 'A setAcl /x world:anyone:a');
    expect(unchecked).toEqual(['get /x → NOAUTH']);
  });
});
