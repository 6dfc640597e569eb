import { createElement } from 'react';
import { describe, expect, it } from 'vitest';
import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { toArray } from '../../src/engine/kernel/vector';
import { nameIn, positionOf, sidesOf } from '../../src/engine/kernel/world';
import { withNotes } from '../../src/engine/narration/notes';
import { currentTrace, worldAtPlayhead } from '../../src/engine/runs/selectors';
import { handoutInput } from '../../src/features/share/pictures/picture-fixture';
import { causeText } from '../../src/protocols/shared/test/causes';
import { createPage } from '../../src/state/page/create-page';
import { toldRun } from '../../src/state/player/story/told-run';
import { designs } from '../../src/ui/layout/designs';
import { layoutOf } from '../../src/ui/layout/layout-of';
import { stageParts } from '../../src/ui/layout/parts';
import { MeasuresContext } from '../../src/ui/layout/use-story';
import { markupIn } from '../../src/ui/page/page-fixture';
import { PrintedStage } from '../../src/ui/page/printed-stage';
import { StoryStage } from '../../src/ui/page/story-stage';
import { placeCause } from '../../src/ui/stage/place-cause';
import { placesIn } from '../../src/ui/stage/places-in';
import { IsAsking } from '../../src/ui/stage/ring';
import { rowOf } from '../../src/ui/stage/row';
import { sizes } from '../../src/ui/stage/sizes';
import { clusterOf } from './cluster';

const missedWrite = 'crash S4; S5 create /a; run settled; crash S5; start S4';
const rivals = 'timer S1 electionTimeout in 0ms; timer S2 electionTimeout in 0ms';
const longValue = 'w'.repeat(12);
const threePhase = (variant) => `protocol: three-phase-commit; config: {variant: ${variant}}`;
const diesAfter = (answer) => `C transfer 10; run until P1 sends ${answer}; crash C`;
const cases = [
  ['servers: 5', 'crash S5', 'best', 'S3: same log, and S4 > S3'],
  ['servers: 3', 'crash S3', 'counted', 'S1: same log, and S2 > S1'],
  ['servers: 3; clients: 2', 'crash S3', 'serving', 'S1: same log, and S2 > S1'],
  ['servers: 5', missedWrite, 'best', 'S4: same epoch, zxid 1.1 (S3) > 0.0 (S4)'],
  [
    'protocol: raft',
    'crash S1; leader set x 1; run settled; crash leader; start S1; timer S1 electionTimeout in 0ms',
    'refuses',
    'S4: same last term, last index 2 (S4) > 1 (S1)',
  ],
  ['protocol: raft; servers: 9', rivals, 'rivals', 'S2: already voted S2 (no vote for S1 in term 2)'],
  ['protocol: raft; servers: 25', rivals, 'rivals', 'S2: already voted S2 (no vote for S1 in term 2)'],
  [
    'protocol: paxos',
    'crash P2; P1 propose x; run settled; start P2; P2 propose y',
    'mustPropose',
    'P2: y → x (A3 had accepted x)',
  ],
  [
    'protocol: paxos',
    `crash P2; P1 propose ${longValue}; run settled; start P2; P2 propose y`,
    'mustPropose',
    `P2: y → ${longValue} (A3 had accepted ${longValue})`,
  ],
  ['protocol: two-phase-commit', 'C transfer 10', 'commit', 'C: 3/3 Yes'],
  ['protocol: two-phase-commit', 'C transfer 1000', 'abort', 'C: No (P1: one is enough)'],
  ['protocol: two-phase-commit; participants: 9', 'crash P3; C transfer 1', 'abort', 'C: 8/9 Yes (P3: no answer)'],
  ['protocol: three-phase-commit', 'C transfer 10', 'commit', 'C: PreCommit: 3/3 ACK'],
  [threePhase('book'), diesAfter('ACK'), 'timer.commit', 'P1: timeout, has PreCommit → commit'],
  [threePhase('book'), diesAfter('VOTE'), 'timer.abort', 'P1: timeout, no PreCommit → abort'],
  [threePhase('book, recovery: ask'), diesAfter('ACK'), 'asks', 'P1: timeout → ask (got no decision)'],
  [threePhase('skeen'), diesAfter('VOTE'), 'takesOver', 'P1: timeout → take over (got no decision)'],
  ['protocol: saga', 'O order 4', 'refused', 'A: balance 100 < 120 (too little)'],
  ['protocol: saga', 'O order 4', 'compensated', 'S: stock 1 → 5 (gave 4 back)'],
];

/** A player at the last claim of a kind. */
function stoppedAt(setup, commands, kind) {
  const player = clusterOf(setup, `${commands}; run settled`);
  const scene = toArray(toldRun(player.getState()).telling.scenes).findLast(({ claim }) => claim.kind === kind);
  player.getState().seekStep(scene.step);
  return { player, scene, cause: scene.claim.cause };
}

const screens = Object.entries({
  laptop: 1440,
  projector: 1280,
  compact: 900,
  half: 720,
  projectorHalf: 640,
  phone: 390,
});

function stageOf(state, kind, width) {
  const [world, { story }] = [worldAtPlayhead(state), state.entry];
  const measures = layoutOf({ box: { width }, kind, parts: stageParts }).stage;
  const places = placesIn(world, story, measures);
  const seats = places.map(({ group }, i) => ({
    id: world.processes[i].id,
    group,
    side: sidesOf(world)[i],
    hasDisk: true,
  }));
  return {
    world,
    places,
    story,
    trace: currentTrace(state),
    measures,
    row: rowOf(seats, measures, false),
    sizes: sizes[measures.kind],
  };
}

it.each(cases)('with %s and %s, the cause of %s fits on every screen', (setup, commands, kind, expected) => {
  const { player, cause } = stoppedAt(setup, commands, kind);
  expect(`${nameIn(worldAtPlayhead(player.getState()), cause.process)}: ${causeText(cause)}`).toBe(expected);
  for (const language of languages)
    for (const [screen, width] of screens) {
      const stage = stageOf(player.getState(), screen, width);
      const { row, measures, world } = stage;
      const i = positionOf(world, cause.process);
      const card = row.boxes[i];
      const { line, outline, plate } = placeCause(cause, stage, createTranslator(language));
      const { x, width: room } = plate ?? card;
      const size = Math.max(line.font, line.condensedBelow) * designs[screen].stageZoom;
      const where = `${language} ${screen}`;
      expect(outline, where).toMatchObject({ x: card.x, y: row.top, width: card.width });
      expect(line.pieces.length, where).toBeGreaterThan(0);
      // Only a value that the user has typed can be too long.
      if (!commands.includes(longValue)) expect(JSON.stringify(line.pieces), where).not.toContain('…');
      for (const rising of [
        [0, x, x + line.width, x + room, measures.width],
        [row.top, plate?.y ?? row.top],
        [screen.startsWith('projector') ? 24 : 13, size, designs[screen].fonts.reason],
      ])
        expect(rising, where).toEqual(rising.toSorted((a, b) => a - b));
    }
});

describe('the cause of a vote', () => {
  const election = () => stoppedAt('servers: 5', 'crash S5', 'best');
  const spoken = 'aria-label="The reason of S3: same log, and S4 &gt; S3"';

  it.each([false, true])('shows on the page and on paper, unless a question is open: %s', (value) => {
    const { player, scene } = election();
    const live = createElement(StoryStage);
    const printed = createElement(PrintedStage, { ...handoutInput(player), now: scene.at });
    for (const stage of [live, printed])
      expect(markupIn(createPage(player), createElement(IsAsking, { value }, stage)).includes(spoken)).toBe(!value);
  });

  it.each([
    ['counted', true],
    ['elected', false],
  ])('stays in a pause only while its key sentence would: %s', (kind, shows) => {
    const { player } = stoppedAt('servers: 5', 'crash S5', kind);
    player.getState().setExplaining(false);
    player.getState().previousScene();
    player.getState().nextScene();
    expect(markupIn(createPage(player), createElement(StoryStage)).includes(spoken)).toBe(shows);
  });

  it.each([
    ['laptop', 1440, 'S3|LOOKING|votes|S4| zxid 1.1|same log, and|S4|&gt;|S3'],
    ['projector', 1280, 'by id,|S4|&gt;|S3'],
    ['phone', 390, 'S3|S4| 1.1|S4|&gt;|S3'],
  ])('is a line of its card, below the vote, on a %s', (kind, width, expected) => {
    const { player } = stoppedAt('servers: 5', 'S5 create /a; run settled; crash S5', 'best');
    const value = layoutOf({ box: { width }, kind, parts: stageParts }).stage;
    const markup = markupIn(createPage(player), createElement(MeasuresContext, { value }, createElement(StoryStage)));
    const texts = markup.split('<g class="card"')[3].match(/(?<=>)[^<]+(?=<)/g);
    expect(texts.join('|')).toContain(expected);
  });

  it('does not show on a dead card', () => {
    const { player, cause } = election();
    const stage = stageOf(player.getState(), 'laptop', 1440);
    expect(placeCause({ ...cause, process: 5 }, stage, createTranslator('en'))).toBeNull();
  });

  it('stays with a note that replaces its claim, but not with a later one', () => {
    const { player, scene, cause } = election();
    const { telling } = toldRun(player.getState());
    const notes = [scene.step, scene.step + 1].map((step) => ({ step, at: scene.at, text: 'Look.' }));
    const noted = toArray(withNotes(telling, notes).scenes).filter(({ claim }) => claim.kind === 'note');
    expect(noted.map(({ claim }) => claim.cause)).toEqual([cause, undefined]);
  });
});
