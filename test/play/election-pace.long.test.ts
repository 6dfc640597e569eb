import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { unordered } from '../../src/engine/kernel/agenda';
import { toArray } from '../../src/engine/kernel/vector';
import { worldAtPlayhead } from '../../src/engine/runs/selectors';
import { voteIn } from '../../src/engine/story/changed-votes';
import { instantAt, secondAt } from '../../src/engine/story/reading';
import { causeText } from '../../src/protocols/shared/test/causes';
import { checkPlay } from '../../src/protocols/zookeeper/test/check-play';
import { narrationOf } from '../../src/state/player/story/narration-of';
import { shownCause } from '../../src/state/player/story/shown-cause';
import { shownTally } from '../../src/ui/stage/places-of';
import { createClockSelector } from '../../src/ui/stage/use-flight-clock';
import { clusterOf } from './cluster';
import { playOf } from './random-presses';
import { timedPress, voteTimes } from './timed-press';

const seeds = [1, 2, 8, 26];

it.each([
  [['kill'], 'serves', 16],
  [['split'], 'serves', 25],
  [['power cut'], 'serves', 25],
  [['kill', 'restore'], 'follows', 10],
  [['split', 'restore'], 'follows', 10],
])('after %j, five servers reach "%s" within %i seconds, with true sentences', (presses, kind, most) => {
  for (const seed of seeds) {
    const { state, secondsToLast } = timedPress('servers: 5', ['write', ...presses], seed);
    expect(secondsToLast(kind)).toBeLessThanOrEqual(most);
    expect(checkPlay(playOf(state))).toEqual([]);
  }
});

it.each([
  [5, 'S4 and S5 join S3, and synchronize with it.', 'S4 and S5 follow S3. Larger ids do not matter now.'],
  [7, 'Three servers join S4, and synchronize with it.', 'Three more follow S4. Larger ids do not matter now.'],
])('of %i servers, those that rejoin together share their sentences', (servers, ...texts) => {
  const { state, from } = timedPress(`servers: ${servers}`, ['write', 'split', 'restore'], 1);
  const said = narrationOf(state)
    .quick()
    .keys.flatMap(({ at, claim }) => (at > from ? createTranslator('en')(claim.says) : []));
  expect(said).toEqual(texts);
});

it.each(seeds)('after a kill, only the winner gets a headline that compares votes (seed %i)', (seed) => {
  const { state, from } = timedPress('servers: 5', ['write', 'kill'], seed);
  const compared = narrationOf(state)
    .quick()
    .keys.filter(({ at, claim }) => at > from && claim.kind === 'best');
  expect(compared.map(({ claim }) => claim.actor)).toEqual([4]);
});

it.each(seeds)('each card shows its own vote first, and no two change together (seed %i)', (seed) => {
  const press = timedPress('servers: 5', ['write', 'kill'], seed);
  for (const { id, spans } of narrationOf(press.state).quick().telling.lanes.slice(0, 4)) {
    const first = toArray(spans).find(({ at, place }) => at > press.from && voteIn(place) !== null);
    const next = toArray(spans).find(({ at, place }) => at > first.at && voteIn(place) !== `S${id}`);
    expect(voteIn(first.place)).toBe(`S${id}`);
    expect(press.secondsTo(next.at) - press.secondsTo(first.at)).toBeGreaterThan(0.59);
  }
  expect(voteTimes(press).closest).toBeGreaterThan(0.59);
  expect(voteTimes(press).share).toBeGreaterThan(0.4);
});

describe('during the vote after a kill', () => {
  function election() {
    const { getState: get } = clusterOf('servers: 5; seed: 1');
    get().command('crash leader');
    get().pause();
    const { changes, reading } = narrationOf(get()).quick();
    return { get, reading, changes: changes.filter(({ to }) => to > get().playhead) };
  }
  const placesOf = (state) =>
    worldAtPlayhead(state).processes.map((each) => state.entry.story.place(each, worldAtPlayhead(state)));
  const flyingIn = (state) => unordered(worldAtPlayhead(state).agenda).filter(({ type }) => type === 'arrive');

  it('the card that changes its vote says why', () => {
    const { get, changes } = election();
    expect(new Set(changes.map(({ process }) => process))).toEqual(new Set([1, 2, 3]));
    for (const { process, to } of changes) {
      const [old, adopted] = [to - 1, to].map((when) => {
        get().seek(when);
        return voteIn(placesOf(get())[process - 1]).slice(1);
      });
      expect(shownCause(get()).process).toBe(process);
      expect(causeText(shownCause(get()))).toBe(`same log, and S${adopted} > S${old}`);
    }
  });

  it('no cause returns to another card after the last change', () => {
    const { get, changes, reading } = election();
    const { to, process } = changes.at(-1);
    const shown = [1, 1.4].map((seconds) => {
      get().seek(Math.round(instantAt(reading, secondAt(reading, to) + seconds)));
      return shownCause(get())?.process;
    });
    expect(shown).toEqual([process, undefined]);
  });

  it('the tally tells the tie, and then the leading candidate', () => {
    const { get, changes } = election();
    const shown = changes
      .flatMap(({ to }) => [to - 1, to])
      .map((when) => {
        get().seek(when);
        const { tally } = shownTally(get().entry.story.tallies(worldAtPlayhead(get())));
        return [createTranslator('en')(tally.of), ...tally.quorums.map(({ have }) => have.map(({ id }) => id))].join(
          ': ',
        );
      });
    expect([...new Set(shown)]).toEqual([
      'Four candidates, one vote each',
      'Votes for S3: 2,3',
      'Votes for S4: 3,4',
      'Votes for S4: 2,3,4',
      'Votes for S4: 1,2,3,4',
    ]);
  });

  it('each ballot keeps one speed', () => {
    const { get, changes, reading } = election();
    get().seek(changes[0].to);
    const clock = createClockSelector()(get());
    expect(flyingIn(get()).length).toBeGreaterThan(5);
    for (const ballot of flyingIn(get())) {
      const halfTime = (secondAt(reading, ballot.sentAt) + secondAt(reading, ballot.at)) / 2;
      expect(clock(ballot)(instantAt(reading, halfTime))).toBeCloseTo(0.5);
    }
  });

  it('no ballot jumps when the user acts', () => {
    const { get, changes } = election();
    get().seek(changes[0].to);
    const [clockOf, ballots] = [createClockSelector(), flyingIn(get())];
    const progress = () => ballots.map((ballot) => clockOf(get())(ballot)(get().playhead));
    const before = progress().map((share) => expect.closeTo(share, 1.5));
    // The page paints an act first, and tells its story later.
    for (const move of [() => get().command('pause S4'), get().pause]) {
      move();
      expect(progress()).toEqual(before);
    }
  });
});
