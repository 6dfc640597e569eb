import { describe, expect, it } from 'vitest';
import { last } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { costOf, type WriteCost } from '../../../engine/story/write-cost';
import { costsBy, countedCosts, majorityOf } from '../../shared/test/costs';
import { scriptOf } from '../../shared/test/script';
import { entries, paxosEntry } from '../entries';
import { explanations } from '../explain';
import { measure } from '../explain/measures';

const formulas: Readonly<Record<string, (n: number) => WriteCost>> = {
  paxos: (n) => ({ messages: 4 * (n - 1) + (n - 1), delays: 1 + 4 + 1, disks: majorityOf(n) }),
  // The next message of the leader says that the value is chosen.
  'multi-paxos': (n) => ({ messages: 2 * (n - 1), delays: 1 + 2 + 1, disks: majorityOf(n) }),
  // The client sends its value to n acceptors, and each of them answers it.
  'fast-paxos': (n) => ({ messages: n + n, delays: 2, disks: Math.ceil((3 * n) / 4) }),
  // BeginCommit, Prepare, the votes for two of three acceptors, what these have accepted, and Commit.
  'paxos-commit': (n) => ({ messages: 1 + (n - 1) + 2 * n + 2 + n, delays: 5, disks: n + 2 }),
};

describe('the counted costs of a write', () => {
  it.each(Object.entries(formulas))('equal the formulas of the papers: %s', (id, formula) => {
    expect(countedCosts(id, entries, explanations)).toEqual(costsBy(formula));
  });

  it('are unknown if somebody had to wait for a timer', () => {
    const commands = ['run settled', 'cut P1 A1', 'cut P1 A2', 'P1 propose x', 'run 40ms', 'heal', 'run settled'];
    const { trace } = perform(scriptOf(`---\nprotocol: paxos\n---\n${commands.join('\n')}\n`, [paxosEntry]));
    const request = last(trace.head.world.requests);
    expect(request?.outcome?.type).toBe('answered');
    expect(request && costOf(trace, request, measure)).toBeNull();
  });
});
