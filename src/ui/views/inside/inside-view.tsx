import { type JSX, use, useMemo, useState } from 'react';
import { preferredLanguage } from '../../../engine/i18n/languages';
import { useWords } from '../../../engine/i18n/use-words';
import { instant } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { chooseSheet, useChosenSheet } from '../../../state/page/chosen-sheet';
import { toldRun } from '../../../state/player/story/told-run';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import { Button, Check, Select, Tabs } from '../../controls';
import { useKeys } from '../../keys/use-keys';
import { lateData } from '../../late/late';
import type { ViewProps } from '../../layout/box';
import { useStoryMeasures } from '../../layout/use-story';
import { keepFocus } from '../fill-button';
import { canvasIn } from './canvas-in';
import { loadInside } from './load-inside';
import type { Canvas, Sheet } from './sheet';
import { momentAt, shownSheet } from './shown-sheet';
import { type Detail, DetailContext } from './tappable';
import './inside.css';

const lateInside = lateData((key) => {
  const [protocol = '', ...language] = key.split(' ');
  return loadInside(protocol, preferredLanguage(language));
});

/** The room that the list of sheets needs, in ems: as a column, and as a row. In less, it is a menu. */
const column = { width: 6.6, height: 9.5 };
const row = { width: 38, height: 2.5 };

/** One sheet of what happens inside the processes, and the list of all. */
export function InsideView({ box: { width, height }, sheet: pinned }: ViewProps): JSX.Element {
  const inside = use(lateInside(usePlayer((state) => `${state.entry.protocol.id} ${state.language}`)));
  const chosen = useChosenSheet();
  const run = usePlayer(toldRun);
  const sheet = useThrottledPlayer((state) =>
    shownSheet(inside, pinned ?? chosen, run, { step: state.step, world: worldAtPlayhead(state) }),
  );
  const font = useStoryMeasures().kind === 'projector' ? 24 : 18;
  const beside = canvasIn(width - column.width * font, height);
  const below = canvasIn(width, pinned ? height : height - row.height * font);
  const isBeside = !pinned && beside.textSize > below.textSize;
  const isMenu = isBeside ? height < column.height * font : width < row.width * font;
  const grid = isBeside ? `100% / ${column.width}em 1fr` : `${pinned ? '' : `${row.height}em`} 1fr / 100%`;
  return (
    <div
      className={isBeside ? 'inside is-beside' : 'inside'}
      data-testid="inside"
      data-sheet={sheet.id}
      style={{ fontSize: `calc(${font} * var(--u))`, gridTemplate: grid }}
    >
      {!pinned && <SheetList sheets={inside.sheets} shown={sheet.id} isAuto={chosen !== sheet.id} isMenu={isMenu} />}
      <LiveSheet key={sheet.id} sheet={sheet} {...(isBeside ? beside : below).canvas} />
    </div>
  );
}

interface SheetListProps {
  readonly sheets: readonly Sheet[];
  readonly shown: string;
  readonly isAuto: boolean;
  readonly isMenu: boolean;
}

function SheetList({ sheets, shown, isAuto, isMenu }: SheetListProps): JSX.Element {
  const t = useWords();
  const choice = {
    value: shown,
    values: sheets.map(({ id }) => id),
    say: (id: string): string => t(sheets.find((sheet) => sheet.id === id)?.labelId ?? id),
    choose: chooseSheet,
  };
  return (
    <div className="inside-list">
      {isMenu ? (
        <Select<string> {...choice} aria-label={t('story.inside.sheets')} />
      ) : (
        <Tabs {...choice} label={t('story.inside.sheets')} propsOf={() => ({ onMouseDown: keepFocus })} />
      )}
      <Check checked={isAuto} onChange={() => chooseSheet(isAuto ? shown : null)}>
        {t('story.inside.auto')}
      </Check>
    </div>
  );
}

/** While the run plays, the clock of a sheet moves by this many microseconds. */
const clockStep = 100_000;

function LiveSheet({ sheet, width, height, isNarrow }: Canvas & { readonly sheet: Sheet }): JSX.Element {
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
  const [detail, setDetail] = useState<Detail | null>(null);
  return (
    <div className="inside-sheet">
      <DetailContext value={setDetail}>{drawing}</DetailContext>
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
