import type { JSX } from 'react';
import { stepAt } from '../../../engine/runs/timeline';
import type { Selection } from '../../../engine/runs/view';
import { chosenSheet } from '../../../state/page/chosen-sheet';
import type { PrintedView, PrintedViewProps, PrintRequest } from '../../layout/printed-view';
import type { Inside } from '../../panels/sheet';
import { canvasIn } from './canvas-in';
import { loadInside } from './load-inside';
import { momentAt, shownSheet } from './shown-sheet';

interface PrintedSheetProps extends Pick<PrintedViewProps, 'run' | 'trace' | 'now' | 'sheet' | 'width'> {
  readonly inside: Inside;
  readonly height?: number;
  readonly selection?: Selection | null;
}

/** Without a `sheet`, it prints the one that the band shows. With null, Auto chooses. */
export async function loadPrinted({ entry, language, onScreen }: PrintRequest): Promise<PrintedView> {
  const inside = await loadInside(entry.protocol.id, language);
  const [chosen, selection = null] = [chosenSheet(), onScreen?.().selection];
  return ({ sheet = chosen, ...props }) => (
    <PrintedSheet {...props} sheet={sheet} inside={inside} selection={selection} />
  );
}

/** One sheet as a static figure, in the layout that suits its width. */
export function PrintedSheet(props: PrintedSheetProps): JSX.Element {
  const { inside, sheet, run, trace, now, width, height, selection = null } = props;
  const moment = momentAt(trace, stepAt(trace, now), now, selection);
  const { Drawing } = shownSheet(inside, sheet, run, moment);
  return <Drawing {...moment} {...canvasIn(width, height).canvas} />;
}
