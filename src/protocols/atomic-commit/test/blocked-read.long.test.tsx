import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { toArray } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import { summarize } from '../../../features/workbench/ui/events/step-summary';
import { searchText } from '../../../features/workbench/ui/events/step-words';
import { InvariantsLine } from '../../../features/workbench/ui/invariants/invariants-line';
import { createPage } from '../../../state/page/create-page';
import { createPlayer } from '../../../state/player/create-player';
import { stillClock } from '../../../state/player/player-fixture';
import { sourceOf } from '../../../state/player/source-fixture';
import { currentScene } from '../../../state/player/story/told-run';
import { markupIn } from '../../../ui/page/page-fixture';
import { StoryStage } from '../../../ui/page/story-stage';
import { commitRegistry } from '../panels/commit-fixture';

const t = createTranslator('en');

it('in the Workbench, the coordinator crashes after the votes, and a read waits until it restarts', () => {
  const scenarios = [sourceOf('idle', '---\nprotocol: two-phase-commit\n---\nrun settled\n')];
  const player = createPlayer({ ...commitRegistry, scenarios }, stillClock(), { isWorkbench: true });
  const [page, get] = [createPage(player), player.getState];
  const type = (...lines) => {
    for (const line of lines) expect([get().command(line), get().problem], line).toEqual([true, null]);
  };
  get().toEnd();

  type('C transfer 10 from P1', ...Array(3).fill('run until any sends VOTE'), 'crash C', 'P2 read', 'run 1s');
  expect(t(currentScene(get()).claim.says)).toMatch(/blocked|wait/);
  expect(markupIn(page, <StoryStage />).match(/data-role="locked"/g)).toHaveLength(3);
  type('expect request 2 pending');

  type('start C', 'run settled', ...['P1', 'P2', 'P3'].map((name) => `expect ${name} aborted`), 'expect request 2 ok');
  expect(markupIn(page, <InvariantsLine />)).toContain('6 properties hold');

  // The events use the texts of this protocol family.
  const trace = currentTrace(get());
  const tools = { t, portrait: get().entry.portrait, setup: trace.setup, commandOf: () => '' };
  const events = toArray(trace.steps).map((step) =>
    searchText(summarize(step, tools), tools.portrait.narrate(trace, step), tools),
  );
  expect(events.find((text) => text.includes('no outcome came'))).toContain('in doubt');
});
