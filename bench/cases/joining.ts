import { entries } from '../../src/cli/entries';
import { openScenario } from '../../src/engine/runs/opening';
import { tell } from '../../src/engine/story/telling';
import { registryOf } from '../shared-run';
import '../../src/state/player/acts/add-client';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { toldRun } from '../../src/state/player/story/told-run';
import { stopwatch } from '../stopwatch';

/** A time, and that of the same run without clients. */
export interface Compared {
  readonly ms: number;
  readonly plainMs: number;
}

/** From the click to the told run. The code of the service is loaded, but has never run. */
export async function measureJoining({ root }: { readonly root: string }): Promise<Compared> {
  const known = { ...registryOf(root), entries };
  await Promise.all(entries.map((each) => each.joining?.()));
  const opening = stopwatch();
  const { getState } = createPlayer(known, stillClock(), { isWorkbench: false });
  getState().toEnd();
  toldRun(getState());
  const plainMs = opening().ownMs;
  const lap = stopwatch();
  if (!(await getState().addClient()).ok) throw new Error('a client can join');
  toldRun(getState());
  return { ms: lap().ownMs, plainMs };
}

interface StartInput {
  readonly servers: number;
  readonly start: 'first' | 'later';
}

export function measureTellingClients({ servers, start }: StartInput): Compared {
  const timeOf = (more: object): number => {
    const parts = { fields: { servers: String(servers), ...more }, firstLine: 1, lines: ['run settled'] };
    const opened = openScenario({ id: 'start', parts }, { entries, scenarios: [] });
    if (!opened.ok || opened.problem !== null) throw new Error('the cluster settles');
    const lap = stopwatch();
    tell(opened.trace, opened.entry.story);
    return lap().ownMs;
  };
  return { ms: timeOf({ clients: { C1: { start }, C2: { start } } }), plainMs: timeOf({}) };
}
