import { describe, expect, it } from 'vitest';
import { protocolTabs } from '../../src/app/protocol-tabs';
import { toArray } from '../../src/engine/kernel/vector';
import { currentTrace, worldOf } from '../../src/engine/runs/selectors';
import { endOf, stepAt } from '../../src/engine/runs/timeline';
import { instantAt, secondAt } from '../../src/engine/story/reading';
import { pressButton } from '../../src/state/player/acts/buttons';
import { createPlayer } from '../../src/state/player/create-player';
import { keepAlive } from '../../src/state/player/playback/keep-alive';
import { stillClock } from '../../src/state/player/player-fixture';
import { narrationOf } from '../../src/state/player/story/narration-of';
import { layoutOf, pageBox, playKind } from '../../src/ui/layout/layout-of';
import { measure } from '../../src/ui/layout/measures';
import { stageParts } from '../../src/ui/layout/parts';
import { visibilityOf } from '../../src/ui/stage/attach-flights';
import { areaOf, flightsIn } from '../../src/ui/stage/flights';
import { clusterOf } from './cluster';
import { tabRegistry, tabSources } from './network-fixture';
import { skyOf } from './sky-fixture';
import { playerWith } from './timed-network';

function stageIn(width, height, view) {
  const page = measure({ width, height }, false);
  const parts = { ...stageParts, client: true, shortcuts: true, controls: 'buttons', view };
  return layoutOf({ box: pageBox(page), kind: playKind(page), parts }).stage;
}
const screens = {
  laptop: stageIn(1440, 900, { name: 'states' }),
  'low laptop': stageIn(1366, 650, null),
  phone: stageIn(390, 664, null),
};

/** The player at the end of the story of a button, and the instant of the press. */
function pressed({ getState }, button) {
  expect(pressButton(getState(), button)).toBe(true);
  const from = getState().playhead;
  getState().toEnd();
  return { state: getState(), from };
}

function tabPlayer(scenario) {
  const player = createPlayer(tabRegistry, stillClock(), { scenario, isWorkbench: false });
  keepAlive(player, { isLive: true });
  player.getState().toEnd();
  return player;
}

/** What the page shows in 30 frames of each second, from an instant to the end of the run. */
function* framesOf({ state, from }, measures) {
  const [sky, trace] = [skyOf(state, measures), currentTrace(state)];
  const { reading } = sky.run;
  let drawn = { step: Number.NaN };
  for (let second = secondAt(reading, from); second < secondAt(reading, endOf(trace)); second += 1 / 30) {
    const now = instantAt(reading, second);
    const step = stepAt(trace, now);
    if (step !== drawn.step) drawn = { step, ...flightsIn({ ...sky, world: worldOf(trace, step) }, now) };
    const labels = drawn.large.filter((flight) => visibilityOf(flight, now, true) === null);
    yield { now, sky, labels, dots: drawn.crowd };
  }
}

const overlap = (a, b) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

function faultsIn(story, measures) {
  const faults = new Set();
  const looks = new Map();
  for (const { now, sky, labels, dots } of framesOf(story, measures)) {
    if (labels.length > 3) faults.add(`${labels.length} labels`);
    const areas = labels.map((flight) => areaOf(flight, now, sky.size));
    for (const [i, { id, at }] of labels.entries()) {
      const { x, y, width, height } = areas[i];
      if (areas.slice(0, i).some((other) => overlap(areas[i], other))) faults.add(`${id} covers a label`);
      if (now <= at && y + height / 2 > sky.row.top) faults.add(`${id} covers a card`);
      if (x < width / 2 || x > measures.width - width / 2) faults.add(`${id} leaves the page`);
    }
    for (const { id, look } of [...labels, ...dots]) {
      if ((looks.get(id) ?? look) !== look) faults.add(`${id} flickers`);
      looks.set(id, look);
    }
  }
  if (![...looks.values()].includes('pill') && ![...looks.values()].includes('marks')) faults.add('no label at all');
  return [...faults];
}

const slowRaft = () => {
  const { getState } = playerWith(
    tabSources.find(({ id }) => id === 'raft-healthy'),
    { latency: [250, 500] },
  );
  return { state: getState(), from: 0 };
};

it.each([
  ...protocolTabs.map(({ healthyRun }) => [`Kill in ${healthyRun}`, () => pressed(tabPlayer(healthyRun), 'kill')]),
  ['Kill with clients', () => pressed(clusterOf('servers: 3; clients: 2'), 'kill')],
  ['Kill among nine ZooKeeper servers', () => pressed(clusterOf('servers: 9'), 'kill')],
  ['Kill among nine Raft servers', () => pressed(clusterOf('protocol: raft; servers: 9'), 'kill')],
  ['Split', () => pressed(clusterOf('servers: 5'), 'split')],
  ['Raft with a latency of 250–500 ms', slowRaft],
])('%s has at most three labels, and none covers another or a card', (_, play) => {
  const story = play();
  for (const [screen, measures] of Object.entries(screens)) expect(faultsIn(story, measures), screen).toEqual([]);
});

describe.each([5, 9])('after a kill among %i ZooKeeper servers', (servers) => {
  it.each(Object.keys(screens))(
    'on a %s, the winning vote shows its zxid on its way to a card that adopts it',
    (screen) => {
      const { state, from } = pressed(clusterOf(`servers: ${servers}`, 'S1 create /a x; run settled'), 'kill');
      const { labelOf } = skyOf(state, screens[screen]);
      const { changes, telling } = narrationOf(state).quick();
      const labels = toArray(telling.flights)
        .filter(({ to, at }) => at > from && changes.some((change) => change.process === to && change.to === at))
        .map(({ id }) => labelOf(id)?.tokens[0].longLabel?.replace('zxid ', ''));
      expect(labels).toContain(`S${servers - 1} 1.1`);
    },
  );
});
