import { describe, expect, it } from 'vitest';
import { loadOffers } from '../../src/app/protocol-parts';
import { entries } from '../../src/cli/entries';
import { fieldKey } from '../../src/engine/contract/setup-form';
import { inline } from '../../src/engine/runs/front-matter-text';
import { networkOf } from '../../src/engine/runs/network';
import { clusterOf } from '../../src/engine/runs/resized-cluster';
import { fieldsOf } from '../../src/engine/runs/start/cluster-draft';
import { answersOf, freshDraft, readSettings, withAnswers } from '../../src/engine/runs/start/draft';
import { answersFor, readChanged } from '../../src/state/page/compare/second-run';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';
import { slidersOf } from '../../src/ui/views/network/sliders';

const offers = await loadOffers({ entries });
const offerOf = (protocol) => offers.find(({ entry }) => entry.protocol.id === protocol);
const configIn = (text) => sourceOf('test', `---\nconfig: { ${text} }\n---\n`).parts.fields.config;

/** The `config` as the protocol writes it again, or its problems. */
function rewritten(protocol, config) {
  const { dialect } = offerOf(protocol).entry;
  const read = dialect.readSetup({ config });
  if (!read.ok) return read.problems.map(({ path, found, expected }) => `${path.join('.')} ${found}: ${expected}`);
  return dialect.writeSetup(read.value).config;
}

// Links contain checksums of written setups, so these texts must never change.
it.each([
  [
    'zookeeper',
    'tickTime: 500, initLimit: 4, syncLimit: 2, snapCount: 9, commitLogCount: 3, commitLogFloor: 0, snapshotSizeFactor: 0.5, initialCounter: 7, syncRule: 3.4, safeTruncation: on, variant: paper, groups: [[S1, S2], [S3, S4, S5]], weights: { S1: 2 }',
  ],
  [
    'zookeeper-service',
    'tickTime: 500, minSessionTimeout: 4000, maxSessionTimeout: 9000, maxClientCnxns: 2, maxBuffer: 99, checkInterval: 100, superDigest: "a:b", whitelist: [ruok], standaloneEnabled: off, leaderServes: off, skipACL: on',
  ],
  [
    'raft',
    'heartbeat: 1500us, electionTimeout: 1000ms..2000ms, backOff: hint, batch: 1, preVote: on, checkQuorum: on, reads: lease, catchUp: off, snapshotAfter: 5, sessions: 2',
  ],
  ['paxos', 'told: 0, patience: none, main: P2, ahead: on, timeout: 9'],
  ['multi-paxos', 'heartbeat: 9, patience: 18, prepares: always'],
  ['fast-paxos', 'fast: 3, recovery: restart, patience: none, timeout: 9'],
  ['paxos-commit', 'voteTo: all, direct: on, timeout: 9'],
  [
    'three-phase-commit',
    'variant: book, cooperation: on, requestTimeout: 1, voteTimeout: 2, ackTimeout: 3, decisionTimeout: 4, terminationTimeout: 5, recovery: ask, heuristic: commit',
  ],
  ['saga', 'stock: 1, balance: 2, price: 3, timeout: 4'],
])('%s writes its settings in a fixed order and spelling', (protocol, text) => {
  const reversed = Object.fromEntries(Object.entries(configIn(text)).reverse());
  expect(inline(rewritten(protocol, reversed))).toBe(`{ ${text} }`);
});

// Nor must these. A new row is no reason to change them.
it.each([
  ['zookeeper', ''],
  ['zookeeper-service', ''],
  ['raft', 'heartbeat electionTimeout backOff batch preVote checkQuorum reads catchUp snapshotAfter sessions'],
  ['paxos', 'told patience main ahead timeout'],
  ['multi-paxos', 'heartbeat patience prepares'],
  ['fast-paxos', 'fast recovery patience timeout'],
  ['paxos-commit', 'voteTo direct timeout'],
  ['three-phase-commit', 'variant'],
  ['saga', 'stock balance price timeout'],
])('%s writes only these settings with their defaults: %s', (protocol, keys) => {
  expect(Object.keys(rewritten(protocol, {}) ?? {}).join(' ')).toBe(keys);
});

it('only the variant of 3PC that has a termination timeout gets its slider', () => {
  const hasSlider = (fields) => {
    const cluster = clusterOf(sourceOf('test', `---\n{${fields}}\n---\n`), entries);
    return slidersOf(cluster, networkOf(cluster)).some(({ key }) => key === 'terminationTimeout');
  };
  const variants = ['2PC', '3PC, config: {variant: book}', '3PC, config: {variant: skeen}'];
  expect(variants.map((each) => hasSlider(`protocol: ${each}`))).toEqual([false, false, true]);
});

it('Multi-Paxos reads what it has written for a heartbeat that is too long for the default patience', () => {
  const written = rewritten('multi-paxos', { heartbeat: '100' });
  expect(written).toMatchObject({ heartbeat: 100, patience: 150 });
  expect(rewritten('multi-paxos', written)).toEqual(written);
  expect(rewritten('multi-paxos', { ...written, patience: '160' })).toEqual([
    'config.patience 160: scenario.numberIn 200..600000',
  ]);
});

describe('a time', () => {
  it.each([
    ['zookeeper', 'tickTime', '200ms', 200],
    ['zookeeper', 'tickTime', '0.5 s', 500],
    ['zookeeper', 'tickTime', '10min', 600_000],
    ['zookeeper-service', 'maxSessionTimeout', '60min', 3_600_000],
    ['two-phase-commit', 'voteTimeout', '2s', 2000],
    ['zookeeper', 'tickTime', '3 S', 3000],
    ['zookeeper', 'tickTime', '1,5 秒', 1500],
    ['raft', 'heartbeat', '50MS', '50ms'],
    ['raft', 'electionTimeout', '200-400', '200ms..400ms'],
    ['raft', 'electionTimeout', '200–400 ms', '200ms..400ms'],
    ['raft', 'heartbeat', '20', '20ms'],
    ['raft', 'heartbeat', '1.5', '1500us'],
    ['raft', 'heartbeat', '20ms..30ms', '20ms'],
    ['raft', 'electionTimeout', '200..400', '200ms..400ms'],
    ['raft', 'electionTimeout', '200 .. 400ms', '200ms..400ms'],
    ['raft', 'electionTimeout', '200ms..1s', '200ms..1000ms'],
  ])('of %s is read: %s: %s', (protocol, key, value, written) => {
    expect(rewritten(protocol, { [key]: value })[key]).toBe(written);
  });

  it.each([
    ['zookeeper', 'tickTime', '0', 'scenario.numberIn 2..600000'],
    ['zookeeper', 'tickTime', '11min', 'scenario.millisecondsIn 2..600000'],
    ['zookeeper', 'tickTime', '2500us', 'scenario.millisecondsIn 2..600000'],
    ['zookeeper', 'tickTime', '2 小时', 'scenario.millisecondsIn 2..600000'],
    ['zookeeper', 'syncLimit', '10s', 'scenario.ticksIn 1..10000'],
    ['raft', 'electionTimeout', '1..2s', 'scenario.bothUnits'],
    ['raft', 'electionTimeout', '60001', 'scenario.range 60s'],
    ['raft', 'electionTimeout', '50..100', 'raft.scenario.timeout 50'],
    ['zookeeper', 'tickTime', '1,500', 'scenario.numberIn 2..600000'],
    ['raft', 'heartbeat', '1,500', 'scenario.durationIn 1ms..60s'],
    ['raft', 'heartbeat', '500us', 'scenario.durationIn 1ms..60s'],
    ['raft', 'heartbeat', '200', 'raft.scenario.heartbeat 150..300'],
    ['multi-paxos', 'patience', '99ms', 'scenario.millisecondsIn 100..600000'],
    ['multi-paxos', 'heartbeat', 'soon', 'scenario.numberIn 1..60000'],
  ])('of %s is refused once: %s: %s', (protocol, key, value, expected) => {
    expect(rewritten(protocol, { [key]: value })).toEqual([`config.${key} ${value}: ${expected}`]);
  });
});

describe('the form', () => {
  it.each(offers.map((offer) => [offer.entry.protocol.id, offer]))(
    'of %s has the same times as the view Network, except those that have no slider on purpose',
    (id, { entry, form }) => {
      const roles = (times) => Object.fromEntries(times.map(({ key, path, role }) => [key ?? path[1], role]));
      const { minSessionTimeout, maxSessionTimeout, checkInterval, ...fields } = roles(
        fieldsOf(form).filter(({ kind }) => kind === 'time'),
      );
      // Only 3PC has a termination protocol with a timeout.
      const rows = entry.sizing.times.rows.filter(
        ({ key }) => id !== 'two-phase-commit' || key !== 'terminationTimeout',
      );
      expect(fields).toEqual(roles(rows));
      expect(Object.values(fields)).toContain('timeout');
      expect([minSessionTimeout, maxSessionTimeout, checkInterval].join(' ').trim()).toBe(
        id === 'zookeeper-service' ? 'timeout timeout interval' : '',
      );
    },
  );

  it.each(offers.map((offer) => [offer.entry.protocol.id, offer]))(
    'of %s takes a unit, except for ticks',
    (_, offer) => {
      const draft = freshDraft(offer);
      for (const field of fieldsOf(offer.form).filter(({ kind }) => kind === 'time')) {
        const ms = (Number.parseInt(field.initial, 10) || 10_000) + 1;
        const [bare, withUnit] = [`${ms}`, `${ms / 1000}s`].map((text) =>
          readSettings(withAnswers(draft, { [fieldKey(field)]: text })),
        );
        expect(bare.value.config, fieldKey(field)).not.toEqual(draft.setup.config);
        if (field.unit === 'ticks') expect(withUnit.problems).toMatchObject([{ path: field.path }]);
        else expect(withUnit).toEqual(bare);
      }
    },
  );

  it('lets empty session timeouts follow the tick', () => {
    const typed = withAnswers(freshDraft(offerOf('zookeeper-service')), {
      'config.tickTime': '100',
      'config.maxSessionTimeout': '9s',
    });
    expect(answersOf(typed)['config.minSessionTimeout']).toBe('');
    expect(typed.setup.config).toMatchObject({ minSessionTimeout: 200, maxSessionTimeout: 9000 });
    expect(withAnswers(typed, { 'config.maxSessionTimeout': ' ' }).setup.config.maxSessionTimeout).toBe(2000);
  });

  it('of a comparison does not take the patience of Paxos, a word, for that of Multi-Paxos, a time', () => {
    const scenarios = [sourceOf('one', '---\nprotocol: paxos\n---\n')];
    const state = createPlayer({ entries, scenarios }, stillClock()).getState();
    expect(answersFor(offerOf('multi-paxos'), state)['config.patience']).toBe('150');
    expect(readChanged(offerOf('multi-paxos'), {}, state).ok).toBe(true);
  });
});
