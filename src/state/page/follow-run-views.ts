import { readSheetView, type SheetView } from '../../engine/contract/sheet-names';
import { setViewOfRun } from './chosen-view';
import type { PageStore, Whereabouts } from './contract';

/** Two runs have too little room for it. */
const viewAt = ({ scenario, pair }: Whereabouts): SheetView | null =>
  pair === null ? readSheetView(scenario.parts.fields.view) : null;

/** From now on, each run opens with the view that its scenario names. */
export function followRunViews(page: PageStore): void {
  setViewOfRun(viewAt(page.getState().where));
  page.subscribe(({ where }, { where: before }) => {
    // A client that joins changes the scenario, but must not undo the user's choice.
    if (where.scenario.id !== before.scenario.id || viewAt(where) !== viewAt(before)) setViewOfRun(viewAt(where));
  });
}
