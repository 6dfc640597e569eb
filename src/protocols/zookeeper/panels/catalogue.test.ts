import { describe, expect, it } from 'vitest';
import { catalogues } from '../../../cli/catalogues';
import { languages } from '../../../engine/i18n/languages';
import { createTranslator, hasText } from '../../../engine/i18n/translator';
import { valuesNamedIn } from '../../../engine/i18n/values-named-in';
import type { Act } from '../../../engine/kernel/act';
import { processId } from '../../../engine/kernel/ids';
import type { Trace } from '../../../engine/kernel/trace';
import { slice } from '../../../engine/kernel/vector';
import { portrait } from '../explain/portrait';
import { zookeeper } from '../model/protocol';
import type { Departure, ZooKeeper, ZooKeeperTimer } from '../model/state';
import { ask, create, cutOff, kill, runOf, startUp } from '../test/run-fixture';

const departures: Readonly<Record<Departure, 'departure' | 'story.because.left'>> = {
  ...{ leaderGone: 'departure', leaderUnreachable: 'departure', leaderSilent: 'departure' },
  ...{ leaderRefused: 'departure', staleEpoch: 'departure', outOfOrder: 'departure' },
  ...{ quorumLost: 'story.because.left', ownDisk: 'story.because.left' },
  ...{ rollover: 'story.because.left', notFollowed: 'story.because.left' },
  epochTimeout: 'story.because.left',
};
const timers: Readonly<Record<ZooKeeperTimer, true>> = {
  ...{ notification: true, finalize: true, tick: true, quorumWait: true, readTimeout: true, reconnect: true },
};
const phases = ['gathering', 'finalizing', 'discovery', 'synchronization', 'broadcast'];

const acts: Readonly<Record<Act<ZooKeeper>['type'], true>> = {
  ...{
    start: true,
    crash: true,
    die: true,
    pause: true,
    resume: true,
    wipe: true,
    partition: true,
    cut: true,
    heal: true,
  },
  ...{ drop: true, duplicate: true, deliverNow: true, delay: true, latency: true, loss: true, slowLink: true },
  ...{ slowDisk: true, skew: true, timer: true, request: true },
};
const happenings = [
  'boot',
  'received',
  'ignored',
  'lost',
  'connected',
  'disconnected',
  'dialFailed',
  'synced',
  'timer',
];

const under = (prefix: string, keys: readonly string[]): readonly string[] => keys.map((key) => `${prefix}.${key}`);

/** Ids that only ZooKeeper uses, and those of acts and events. */
const ids: readonly string[] = [
  ...under(
    'zookeeper.because',
    zookeeper.rules.filter(({ isSwitch }) => !isSwitch).map(({ id }) => id),
  ),
  ...Object.entries(departures).map(([departure, kind]) => `zookeeper.${kind}.${departure}`),
  ...under('zookeeper.timer', [...Object.keys(timers), 'learnerTimeout']),
  ...under('zookeeper.channel', Object.keys(zookeeper.channels)),
  ...under('zookeeper.phase', phases),
  ...under('act', Object.keys(acts)),
  ...under('happened', happenings),
];

const isolate = (sid: number) => ({ type: 'partition', groups: [[processId(sid)]] }) as const;

/** Runs with many different events. */
const runs: readonly Trace<ZooKeeper>[] = [
  runOf(
    { servers: 5, observers: 1 },
    3000,
    create(1, '/a'),
    create(6, '/a'),
    ask(6, { type: 'getData', path: '/a' }),
    200,
    create(5, '/b'),
    1,
    kill(5),
    3000,
    create(4, '/c'),
    500,
    startUp(5),
    2000,
    ask(5, { type: 'getData', path: '/a' }),
    1000,
  ),
  runOf(
    { servers: 3, config: { commitLogCount: 1, commitLogFloor: 1, snapshotSizeFactor: -1 } },
    3000,
    kill(1),
    create(3, '/a'),
    50,
    create(3, '/b'),
    50,
    create(3, '/c'),
    50,
    startUp(1),
    3000,
    isolate(3),
    25000,
    { type: 'heal', who: [] },
    8000,
    kill(1),
    kill(2),
    create(3, '/d'),
    30000,
  ),
  // The cut comes between the votes and the election, so the leader waits for followers in vain.
  runOf(
    { servers: 2, config: { snapCount: 2 } },
    100,
    cutOff(1, 2),
    25000,
    { type: 'heal', who: [] },
    30000,
    create(2, '/a'),
    create(2, '/b'),
    100,
  ),
];

describe.each(languages)('the catalogues in %s', (language) => {
  it('have all texts of ZooKeeper', () => {
    expect(ids.filter((id) => !hasText(language, id))).toEqual([]);
  });

  it('have a name for every fact of a decision or milestone', () => {
    const keys = new Set(
      runs.flatMap((run) =>
        [...slice(run.steps)].flatMap(({ effects }) =>
          effects.flatMap((effect) =>
            effect.type === 'because' || effect.type === 'reach' ? Object.keys(effect.facts) : [],
          ),
        ),
      ),
    );
    expect(keys.size).toBeGreaterThan(30);
    expect([...keys].filter((key) => !hasText(language, `zookeeper.fact.${key}`))).toEqual([]);
  });

  it('get a value for every placeholder', () => {
    const open = new Set<string>();
    const told = new Set<string>();
    for (const run of runs) {
      for (const { id, values } of [...slice(run.steps)].flatMap((step) => portrait.narrate(run, step))) {
        told.add(id);
        const missing = valuesNamedIn(textOf(language, id)).filter((name) => !(name in values));
        if (missing.length > 0) open.add(`${id} ${missing.join(' ')}`);
      }
    }
    expect([...open]).toEqual([]);
    expect(told.size).toBeGreaterThan(45);
  });

  it('can contain other texts', () => {
    const t = createTranslator(language);
    const lost = t('zookeeper.because.leader-lost', { reason: 'leaderGone' });
    expect(lost).toContain(t('zookeeper.departure.leaderGone'));
  });
});

function textOf(language: (typeof languages)[number], id: string): string {
  const dot = id.indexOf('.');
  const text = catalogues[language][id.slice(0, dot)]?.[id.slice(dot + 1)];
  if (text === undefined) throw new Error(`no text ${id}`);
  return text;
}
