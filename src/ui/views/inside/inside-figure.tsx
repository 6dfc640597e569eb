import { assert } from '../../../engine/kernel/assert';
import { actorOf } from '../../../engine/kernel/run';
import { at } from '../../../engine/kernel/vector';
import type { RunFigure } from '../../../engine/questions/run-figure';
import { instantOf } from '../../../engine/runs/timeline';
import { sheetNameIn } from '../../../engine/story/named-view';
import { canvases } from '../../panels/sheet';
import { type DrawnFigure, type FigureContext, figureWidth as width } from '../answer-figure';
import { momentAt } from './shown-sheet';

/** A narrow sheet has room for only some processes, so it shows that of the last step. */
export async function insideFigure(
  { view, entry, trace, to }: RunFigure,
  { loadInside, language }: FigureContext,
): Promise<DrawnFigure> {
  const { sheets } = await loadInside(entry.protocol.id, language);
  const sheet = sheets.find(({ id }) => id === sheetNameIn(view));
  assert(sheet !== undefined, 'the protocol has the sheet');
  const step = at(trace.steps, to);
  const moment = { ...momentAt(trace, to, instantOf(trace, to), null), chosen: step ? actorOf(step) : null };
  const { narrow } = canvases;
  return { height: Math.round((narrow.height * width) / narrow.width), svg: <sheet.Drawing {...moment} {...narrow} /> };
}
