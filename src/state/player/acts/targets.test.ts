import { describe, expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { playerOf } from '../player-fixture';
import { processToCrash, processToRestart } from './targets';

describe('the key for a crash or restart', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\n');
  const state = () => player.getState();
  const select = (id: number): void => state().select({ type: 'process', id: processId(id) });

  it('crashes the selected process, or else the leader if there is one', () => {
    expect(processToCrash(state())).toBeNull();
    state().toEnd();
    expect(processToCrash(state())).toBe(3);
    select(1);
    expect(processToCrash(state())).toBe(1);
  });

  it('crashes the new leader, even if the old one still thinks that it leads', () => {
    const lines = ['start S1 S2 S3', 'run settled', 'start S4 S5', 'run settled', 'isolate S3', 'run serving'];
    const { getState } = playerOf(`---\nservers: 5\nstart: none\n---\n${lines.join('\n')}\n`);
    getState().toEnd();
    expect(processToCrash(getState())).toBe(5);
  });

  it('restarts the selected process if it is down, or else the first that is down', () => {
    state().act({ type: 'crash', process: processId(2) });
    expect(processToRestart(state())).toBe(2);
    state().act({ type: 'crash', process: processId(3) });
    select(3);
    expect(processToRestart(state())).toBe(3);
  });
});
