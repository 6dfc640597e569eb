import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { instant } from '../../src/engine/kernel/ids';
import { currentTrace } from '../../src/engine/runs/selectors';
import { ownId } from '../../src/engine/runs/start/own-id';
import { liveCluster } from '../../src/state/player/live/live-fixture';
import { isIdle } from '../../src/state/player/playback/cluster-status';
import { sourceOf } from '../../src/state/player/source-fixture';
import { waitAtStart } from '../../src/state/player/start/wait-at-start';

const openings: Record<string, readonly string[]> = { 'two-phase-commit': ['run settled', 'P2 fail'] };
const protocols = entries.filter(({ replaces }) => !replaces).map((entry) => ({ id: entry.protocol.id, entry }));

describe.each(protocols)('a new cluster of $id', ({ id, entry }) => {
  const scenario = (fields: string, lines: readonly string[] = []) =>
    `---\nprotocol: ${id}\n${fields}---\n${lines.join('\n')}`;

  it('makes no request after a crash, and says that it is idle', async () => {
    const { get, watch } = liveCluster(scenario(''), entry);
    expect(get().act({ type: 'crash', process: currentTrace(get()).setup.processes[1].id })).toBe(true);
    await watch(200, isIdle);
    expect([isIdle(get()), currentTrace(get()).interventions.length]).toEqual([true, 1]);
  });

  it.each(['all', 'none'])('returns to the start that the user has edited (start: %s)', (start) => {
    const { get, player } = liveCluster(scenario(''), entry);
    const [first, second] = currentTrace(get()).setup.processes;
    const opening = start === 'all' ? (openings[id] ?? []) : [`start ${first.name} ${second.name}`];
    waitAtStart(player, sourceOf(ownId, scenario(`start: ${start}\n`, opening)), opening);
    const { step } = get();
    expect(step).toBeGreaterThan(0);
    get().act({ type: 'crash', process: first.id });
    get().toStart();
    expect(get().step).toBe(step);
    get().stopAt(instant(0));
    expect(get().step).toBe(step);
  });
});
