import { type JSX, useLayoutEffect, useMemo, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { instant } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import { Button } from '../../controls';
import { useKeys } from '../../keys/use-keys';
import { canvases, type Sheet } from '../../panels/sheet';
import type { FittedCanvas } from './canvas-in';
import { momentAt } from './shown-sheet';
import { type ChosenDetail, type Detail, DetailContext } from './tappable';

/** While the run plays, the clock of a sheet moves by this many microseconds. */
const clockStep = 100_000;

/** A sheet at the playhead, and the note on the part that the user has chosen. */
export function LiveSheet({ sheet, canvas, textSize }: FittedCanvas & { readonly sheet: Sheet }): JSX.Element {
  const { width, height, isNarrow } = canvas;
  const { Drawing, showsTime } = sheet;
  const trace = useThrottledPlayer(currentTrace);
  const step = useThrottledPlayer((state) => state.step);
  const stepTime = useThrottledPlayer((state) => worldAtPlayhead(state).now);
  const selection = usePlayer((state) => state.selection);
  // The clock must not pass a step that the sheet does not show yet.
  const nextTime = at(trace.steps, step + 1)?.at ?? Number.POSITIVE_INFINITY;
  const now = usePlayer(({ playhead, isPlaying }) => {
    const time = playhead - (playhead % (isPlaying ? clockStep : 1));
    return showsTime ? instant(Math.max(stepTime, Math.min(time, nextTime - 1))) : stepTime;
  });
  const drawing = useMemo(
    () => <Drawing {...momentAt(trace, step, now, selection)} width={width} height={height} isNarrow={isNarrow} />,
    [Drawing, trace, step, now, selection, width, height, isNarrow],
  );
  const [detail, setDetail] = useState<ChosenDetail | null>(null);
  useLayoutEffect(() => {
    if (isNarrow) detail?.part.scrollIntoView({ block: 'nearest' });
  }, [detail, isNarrow]);
  const units = Math.floor((height * textSize) / canvases.narrow.font) - 1;
  return (
    <div className={isNarrow ? 'inside-sheet is-narrow' : 'inside-sheet'}>
      <div className="inside-scroller" tabIndex={isNarrow ? 0 : undefined}>
        <div style={{ height: isNarrow ? `calc(${units} * var(--u))` : '100%' }}>
          <DetailContext value={setDetail}>{drawing}</DetailContext>
        </div>
      </div>
      <div role="status">{detail && <DetailNote {...detail} onClose={() => setDetail(null)} />}</div>
    </div>
  );
}

function DetailNote({ name, sentence, onClose }: Detail & { readonly onClose: () => void }): JSX.Element {
  const t = useWords();
  useKeys('menu', ({ key }) => {
    if (key === 'Escape') onClose();
    return key === 'Escape';
  });
  return (
    <div className="inside-detail">
      <p>
        <strong>{name}</strong> {sentence}
      </p>
      <Button kind="quiet" onClick={onClose}>
        {t('story.states.close')}
      </Button>
    </div>
  );
}
