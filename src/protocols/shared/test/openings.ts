import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { shippedScenarios } from '../../../cli/shipped';
import { at } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import { createPlayer } from '../../../state/player/create-player';
import { stillClock } from '../../../state/player/player-fixture';
import { sourceOf } from '../../../state/player/source-fixture';
import { toldRun } from '../../../state/player/story/told-run';

/** Checks that the runs of a protocol that answer a question open before their first act, where the page explains the roles. */
export function itOpensAtTheBeginning(protocol: string): void {
  const asked = shippedScenarios()
    .map(({ id, path }) => ({ id, text: readFileSync(path, 'utf8') }))
    .filter(({ text }) => text.includes(`\nprotocol: ${protocol}\n`) && text.includes('\nquestion: '));
  it.each(asked)('opens $id before its first act', ({ id, text }) => {
    const scenarios = [sourceOf(id, text)];
    const state = createPlayer({ entries, scenarios }, stillClock(), { language: 'en' }).getState();
    const first = at(currentTrace(state).interventions, 0)?.step;
    expect(toldRun(state).opening?.step).toBeLessThan(first ?? 0);
  });
}
