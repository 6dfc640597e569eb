import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { worldAt } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { perform } from '../../../../engine/scenario/play';
import { readScript } from '../../../../engine/scenario/read-script';
import { entries } from '../../../zookeeper/entries';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { catchUpOf } from '../../../zookeeper/panels/inside/catch-up/catch-up';
import { startUpOf } from '../../../zookeeper/panels/inside/start-up/start-up';
import { ensembleMoment } from '../../panels/inside/on-servers';
import { sessionsOf } from '../../panels/inside/sessions/sessions';
import { momentsOf } from './moments-of';

function endOf(scenario) {
  const text = readFileSync(new URL(`../../../zookeeper/scenarios/${scenario}.txt`, import.meta.url), 'utf8');
  const { trace } = perform(readScript({ file: '', text }, entries).script);
  const step = trace.steps.length - 1;
  return { trace, step, world: worldAt(trace, step), chosen: null };
}

describe('the sheet Catch-up', () => {
  it.each([
    ['rec-7-drill', 'SNAP', 'filesOff'],
    ['rec-7-log-files', 'DIFF', 'fromFiles'],
    ['rec-7-many-files', 'SNAP', 'filesTooLarge'],
    ['rec-2-snap', 'SNAP', 'otherEpoch'],
    ['rec-2-old-rule', 'TRUNC', 'unknownWrite'],
    ['rec-8-cured', 'SNAP', 'cannotGoBack'],
  ])('says why %s has a %s', (scenario, mode, reason) => {
    expect(catchUpOf(endOf(scenario)).rows).toContainEqual(expect.objectContaining({ mode, reason }));
  });

  it('has no row for a learner that was compared with another committed log', () => {
    expect(catchUpOf(endOf('rec-2-snap'))).toMatchObject({ earlier: ['S1'], rows: [{ names: ['S3'] }] });
  });
});

describe('the sheet Start-up', () => {
  it('keeps what a restart has replayed, and notices when the files change', () => {
    const moments = momentsOf(
      'servers: 3\nclients: {A: {servers: S3}}',
      'restart S1\nrun settled\nA create /a\nrun settled',
    );
    const loads = moments.map((moment) => startUpOf({ ...ensembleMoment(moment), chosen: 1 }).loaded).filter(Boolean);
    for (const { log, from, to } of loads.map(({ replayed }) => replayed))
      expect(toArray(log, from, to).map(({ zxid }) => shortZxid(zxid))).toEqual(['1.1']);
    expect([loads[0].isOnDisk, loads.at(-1).isOnDisk]).toEqual([true, false]);
  });
});

describe('the sheet Sessions', () => {
  const cluster = 'servers: 3\nclients: {A: {servers: S1, timeout: 4s}}';
  const rowsAfter = (commands) => momentsOf(cluster, commands).map((moment) => sessionsOf(moment).rows[0]);

  it('keeps an expired session for a while', () => {
    const states = rowsAfter('die A\nrun 12s').map((row) => row?.state);
    expect([...new Set(states)]).toEqual(['open', 'closing', 'expired', undefined]);
  });

  it('does not say that a new leader has heard from a dead client', () => {
    expect(rowsAfter('die A\ncrash S3\nrun 2s').at(-1)).toMatchObject({
      server: 'S2',
      isInherited: true,
      fault: 'down',
    });
  });

  it('says why a client does not reconnect', () => {
    expect(['S1', 'S2'].map((name) => rowsAfter(`crash ${name}\nrun 1s`).at(-1).fault)).toEqual(['noServer', null]);
  });

  it('shows a local session only for the chosen server', () => {
    const moment = momentsOf(`${cluster}\nconfig: {localSessionsEnabled: true}`, 'run 2s').at(-1);
    expect(sessionsOf(moment).rows).toEqual([]);
    expect(sessionsOf({ ...moment, chosen: 1 }).rows).toMatchObject([{ client: 'A', server: 'S1', isLocal: true }]);
  });
});
