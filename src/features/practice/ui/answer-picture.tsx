import type { JSX, ReactNode } from 'react';
import type { SheetView } from '../../../engine/contract/sheet-names';
import { sheetNameIn } from '../../../engine/story/named-view';
import { usePlayer } from '../../../state/player/use-player';
import { ViewPane } from '../../../ui/band/view-pane';
import { useLayout } from '../../../ui/layout/use-layout';
import { offersSheet } from '../../../ui/views/inside/load-inside';

interface AnswerPictureProps {
  readonly view: SheetView | undefined;
  /** The picture for a question that names no sheet, or one that its protocol lacks. */
  readonly children: ReactNode;
}

/** In design units. On a phone, the page grows with the picture. */
const [heightOnPhone, gap] = [420, 32];

/** The sheet that explains an answer, in the room of the stage. */
export function AnswerPicture({ view, children }: AnswerPictureProps): JSX.Element {
  const { kind, boxes } = useLayout();
  const entry = usePlayer((state) => state.entry);
  const sheet = sheetNameIn(view ?? null);
  if (sheet === null || !offersSheet(entry, sheet)) return <div className="study-stage">{children}</div>;
  const height = kind === 'phone' ? heightOnPhone : boxes.quorum.top - boxes.messages.top - gap;
  return (
    <div className="study-stage">
      <div className="study-figure study-view">
        <ViewPane view="inside" sheet={sheet} box={{ ...boxes.mainView, height }} />
      </div>
    </div>
  );
}
