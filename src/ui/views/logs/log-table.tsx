import { type CSSProperties, type JSX, type KeyboardEvent, memo, useMemo, useRef, useState } from 'react';
import type { Claim } from '../../../engine/contract/story';
import { useWords } from '../../../engine/i18n/use-words';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import type { Player } from '../../../state/player/contract';
import { currentScene } from '../../../state/player/story/told-run';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import { Button } from '../../controls';
import { useRoom } from '../../layout/use-room';
import { AnswersPanel, panelWidth } from '../answers/answers-panel';
import { Bracket, Summary } from '../answers/summary';
import { type Answering, useAnswers } from '../answers/use-answers';
import { slotsToOpen } from './columns';
import { fullHeight, layoutOf } from './layout';
import { LogsDrawing } from './logs-drawing';
import { ringsAround, ringsIn, slotsQuoted } from './marks';
import { isSameSheet, type Sheet, sheetOf } from './sheet';
import './logs.css';

interface LogsPictureProps {
  /** The labels of the entries grow to this size, in design units. */
  readonly leastLabel?: number;
  /** The entries with this command or label get a ring, in place of those that the claim speaks of. */
  readonly marked?: string | null;
  /** The commands that a text beside the table speaks of. They stay readable. */
  readonly quotes?: readonly string[];
}

/** The logs at the playhead. It fills the width of its parent, and at most its height. Nothing if the protocol has no logs. */
export function LogsPicture(props: LogsPictureProps): JSX.Element | null {
  const sheet = useThrottledPlayer(useMemo(steadySheet, []));
  const claim = useThrottledPlayer((state) => currentScene(state)?.claim);
  // What the user has unfolded belongs to one scenario.
  const scenario = usePlayer((state) => state.scenario.id);
  return sheet && <LogTable key={scenario} sheet={sheet} claim={claim} {...props} />;
}

/** A selector whose result stays the same object until the picture changes. */
function steadySheet(): (state: Player) => Sheet | null {
  let [seen, sheet]: [AnyWorld | null, Sheet | null] = [null, null];
  return (state) => {
    const world = worldAtPlayhead(state);
    if (world === seen) return sheet;
    const fresh = sheetOf(state.entry.story, world);
    seen = world;
    if (fresh === null || sheet === null || !isSameSheet(fresh, sheet)) sheet = fresh;
    return sheet;
  };
}

interface LogTableProps extends LogsPictureProps {
  readonly sheet: Sheet;
  readonly claim: Claim | undefined;
}

const unmeasured = { width: 760, height: 260, textSize: 18 };

const LogTable = memo(function LogTable({ sheet, claim, marked = null, quotes = [], leastLabel = 0 }: LogTableProps) {
  const t = useWords();
  const frame = useRef<HTMLElement>(null);
  const room = useRoom(frame) ?? unmeasured;
  const [opened, setOpened] = useState<readonly number[]>([]);
  const answering = useAnswers();
  const { shown } = answering;
  const rings = shown?.impossibility ? ringsAround(sheet, shown.impossibility.cells) : ringsIn(sheet, claim, marked);
  const slots = shown?.impossibility ? undefined : shown?.topic.slots;
  const beside = shown === null ? 0 : panelWidth(shown.topic, room, t);
  const ringed = [...rings.flat(), ...(slots ? [slots.to - 1] : [])];
  const wishes = { ringed, quoted: slotsQuoted(sheet, quotes), opened, hasAnswers: shown !== null };
  const layout = layoutOf(sheet, { ...room, width: room.width - beside }, wishes, t);
  const { scale, width, height } = layout;
  // The button that was pressed goes away, and the arrow keys should scroll.
  const open = (slots: readonly number[]): void => {
    setOpened(slots);
    frame.current?.focus({ preventScroll: true });
  };
  return (
    <div className="logs" style={{ '--least-label': leastLabel } as CSSProperties}>
      <section
        ref={frame}
        className="logs-frame"
        style={{ height: `calc(${fullHeight(sheet)}em + 4px)` }}
        aria-label={t('logs.name')}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
        tabIndex={0}
        onKeyDown={scrollByKey}
        onScroll={({ currentTarget: { style, scrollLeft } }) =>
          style.setProperty('--scrolled', `${scrollLeft / scale}px`)
        }
      >
        <svg role="presentation" viewBox={`0 0 ${width} ${height}`} width={width * scale} height={height * scale}>
          <LogsDrawing
            sheet={sheet}
            layout={layout}
            rings={rings}
            open={(column) => open([...opened, ...slotsToOpen(column)])}
          />
          <Bracket slots={slots} layout={layout} />
        </svg>
        {shown && <AnswersPanel answers={shown} sheet={sheet} layout={layout} width={beside} />}
      </section>
      <Foot answering={answering} fold={opened.length > 0 ? () => open([]) : null} />
    </div>
  );
});

function Foot({ answering, fold }: { readonly answering: Answering; readonly fold: (() => void) | null }): JSX.Element {
  const t = useWords();
  const { isOffered, isOpen, toggle } = answering;
  return (
    <div className="logs-foot" data-open={isOpen}>
      {isOpen && <Summary answering={answering} />}
      {fold && <Button onClick={fold}>{t('logs.fold')}</Button>}
      {isOffered && (
        <Button aria-expanded={isOpen} data-testid="toggle-answers" onClick={toggle}>
          {t(isOpen ? 'logs.hide' : 'logs.answers')}
        </Button>
      )}
    </div>
  );
}

/** While the table is wider than its frame, these keys scroll it. Otherwise the page takes them, to move the playhead. */
function scrollByKey(event: KeyboardEvent<HTMLElement>): void {
  const { scrollWidth, clientWidth } = event.currentTarget;
  const distances: Readonly<Record<string, number>> = {
    ArrowLeft: -clientWidth / 2,
    ArrowRight: clientWidth / 2,
    Home: -scrollWidth,
    End: scrollWidth,
  };
  const left = distances[event.key];
  if (left === undefined || event.target instanceof HTMLSelectElement || scrollWidth <= clientWidth) return;
  event.preventDefault();
  event.currentTarget.scrollBy({ left });
}
