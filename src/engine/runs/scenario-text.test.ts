import { describe, expect, it } from 'vitest';
import type { PlayerStore } from '../../state/player/contract';
import { createPlayer } from '../../state/player/create-player';
import { entry, stillClock } from '../../state/player/player-fixture';
import { sourceOf } from '../../state/player/source-fixture';
import { type MessageId, messageId, processId, stepIndex } from '../kernel/ids';
import { replay, rewind } from '../kernel/run';
import { toArray } from '../kernel/vector';
import { tell } from '../story/telling';
import { stepsChecksum, writeTrace } from '../trace-formats/write-trace';
import { openScenario } from './opening';
import type { Registry } from './registry';
import { scenarioText } from './scenario-text';
import { currentTrace, inFlight } from './selectors';

const text =
  '---\ntitle: "A: story"\nservers: 3\nobservers: 1\nseed: 7\nconfig: { tickTime: 1000 }\ndisks:\n  S1: { log: [1.1..1.3] }\n---\nrun settled\ncrash leader\nrun 30ms\nS1 create /a "x y"\nrun 3s\n';
const registry: Registry = { entries: [entry], scenarios: [sourceOf('story', text)] };

describe('the scenario of a run', () => {
  it('gives the same run, with the user’s acts on messages and in the past', () => {
    const player = createPlayer(registry, stillClock());
    player.getState().seekStep(stepIndex(60));
    while (messageInFlight(player) === null) player.getState().stepBack();
    player.getState().act({ type: 'drop', message: messageInFlight(player) ?? messageId(-1) });
    expect(player.getState().commandLog.at(-1)?.text).toMatch(/^drop [A-Z]/);
    player.getState().act({ type: 'skew', process: processId(2), factor: 1.5 });
    player.getState().command('run 2s');
    const state = player.getState();
    expect(state.branch).toBe(1);

    expect(scenarioText(state)).toMatch(/^drop [A-Z]+ S\d -> S\d/m);

    const again = openScenario(sourceOf('again', scenarioText(state)), registry);
    if (!again.ok) throw new Error(JSON.stringify(again.problem));
    expect(again.problem).toBeNull();
    const trace = currentTrace(state);
    expect(toArray(again.trace.interventions)).toEqual(toArray(trace.interventions));
    const checksums = [again.trace, trace, replay(trace)].map((run) =>
      stepsChecksum(JSON.parse(writeTrace(rewind(run, trace.steps.length - 1), entry)).steps),
    );
    expect(new Set(checksums).size).toBe(1);
  });
});

describe('the write that earlier releases added after an election', () => {
  it('has a comment in the scenario, and its own sentence', () => {
    const scenarios = [sourceOf('three', '---\nservers: 3\n---\nrun settled\n')];
    const player = createPlayer({ entries: [entry], scenarios }, stillClock());
    player.getState().setManner({ isWorkbench: false });
    player.getState().toEnd();
    player.getState().command('crash leader');
    player.getState().toEnd();
    const request = { type: 'create', path: '/epoch-2', data: '2' };
    player.getState().act({ type: 'request', process: processId(1), request, isAdded: true });
    const lines = scenarioText(player.getState()).split('\n');
    const added = lines.filter((line) => line.includes('# The page added this'));
    expect(added).toEqual([expect.stringMatching(/^S\d create \/epoch-\d+ "\d+" {2}#/)]);
    const said = toArray(tell(currentTrace(player.getState()), entry.story).scenes).map(({ claim }) => claim.says.id);
    expect(said).toContain('zookeeper.story.claim.trial');
  });

  it('has no comment if the user typed it', () => {
    const player = createPlayer(
      { entries: [entry], scenarios: [sourceOf('three', '---\nservers: 3\n---\nrun settled\n')] },
      stillClock(),
    );
    player.getState().toEnd();
    for (const line of ['crash leader', 'run settled']) player.getState().command(line);
    const line = 'S1 create /epoch-2 "2"';
    expect(player.getState().command(line)).toBe(true);
    const text = scenarioText(player.getState());
    expect(text).toContain(line);
    expect(text).not.toContain('#');
  });
});

const messageInFlight = (player: PlayerStore): MessageId | null =>
  inFlight(player.getState()).find(({ parcel }) => parcel.type === 'message')?.id ?? null;
