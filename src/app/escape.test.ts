import { expect, it } from 'vitest';
import { processId } from '../engine/kernel/ids';
import { beginLockStep } from '../state/page/compare/lock-step';
import { pairOf } from '../state/page/compare/pair';
import type { PageStore } from '../state/page/contract';
import { createPage } from '../state/page/create-page';
import { presenting } from '../state/page/talk/presenting';
import { playerOf, stillClock } from '../state/player/player-fixture';
import { ask, askedNow } from '../ui/caption/asking';
import { closeInnermost } from './escape';

let page: PageStore;

const text = '---\nservers: 3\nseed: 3\n---\nrun settled\n';

it('Escape closes one thing after another, and the presentation last', () => {
  const [player, other] = [playerOf(text), playerOf(text)];
  page = createPage(player);
  beginLockStep(page, other, stillClock());
  const { select, tell } = player.getState();
  const open = (): readonly boolean[] => {
    const { selection, notice } = player.getState();
    const { isOn, isBlank } = presenting.get();
    return [
      isBlank,
      page.getState().where.dialog !== null,
      selection !== null,
      askedNow() !== null,
      notice !== null,
      pairOf(page) !== null,
      isOn,
    ];
  };
  presenting.begin(0);
  ask(player, { id: 'why', about: { type: 'whole' }, asked: { id: 'why', values: {} } } as never);
  // A question removes an older message.
  tell({ kind: 'error', id: 'presenter.blocked', values: {} });
  select({ type: 'process', id: processId(1) });
  page.getState().openDialog('picker');
  presenting.setBlank(true);
  for (let closed = 0; closed <= 7; closed++) {
    expect(open()).toEqual([0, 1, 2, 3, 4, 5, 6].map((i) => i >= closed));
    closeInnermost(page);
  }
});

it('Escape ends a presentation before the two runs of the checker', () => {
  const player = playerOf(text);
  page = createPage(player);
  beginLockStep(page, playerOf(text), stillClock(), { moments: [] });
  presenting.begin(0);
  const open = [1, 2].map(() => {
    closeInnermost(page);
    return [presenting.get().isOn, pairOf(page) !== null];
  });
  expect(open).toEqual([
    [false, true],
    [false, false],
  ]);
});
