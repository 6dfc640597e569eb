import { readFileSync } from 'node:fs';
import { entries } from '../../src/cli/entries';
import { createTranslator, provideTexts } from '../../src/engine/i18n/translator';
import { currentTrace } from '../../src/engine/runs/selectors';
import { allListings } from '../../src/engine/story/listing';
import type { ProtocolPackage } from '../../src/protocols/package';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';
import { type Sheet, sheetOf } from '../../src/ui/views/algorithm/sheet';
import { stepRunning } from '../../src/ui/views/algorithm/steps';

/** A shipped scenario in a player, with its algorithm in English. */
export async function openAlgorithm(owner: ProtocolPackage, id: string) {
  const read = (path: string): string => readFileSync(new URL(path, owner.home), 'utf8');
  const clock = stillClock();
  const player = createPlayer({ entries, scenarios: [sourceOf(id, read(`scenarios/${id}.txt`))] }, clock, {
    language: 'en',
    isWorkbench: false,
  });
  const { entry } = player.getState();
  const trace = currentTrace(player.getState());
  const algorithm = (await owner.parts.algorithms()).algorithms[entry.protocol.id];
  provideTexts('en', { [algorithm.catalogue]: JSON.parse(read('algorithm/words/en.json')) });
  const source = { algorithm, entry, trace, t: createTranslator('en') };
  const listings = allListings(algorithm, trace.head.world);
  const places = listings.flatMap(({ handler, rows }) => rows.map(({ line }) => ({ handler, line })));
  /** The first step in which a line takes effect. */
  const firstWith = (key: string): Sheet =>
    sheetOf(
      source,
      stepRunning(
        trace,
        0,
        places.find(({ line }) => line.id === key),
        null,
      ),
    );
  return { player, clock, source, listings, firstWith };
}

/** The rows as text. The lit one begins with `*`, and struck parts are in brackets. */
export const rowsIn = ({ rows }: Sheet): readonly string[] =>
  rows.map(({ look, pieces, value }) => {
    const code = pieces.map(({ text, isStruck }) => (isStruck ? `[${text}]` : text)).join('');
    return `${look === 'lit' ? '* ' : ''}${code}${value && ` | ${value}`}`;
  });
