import { interpolateNumber } from 'd3-interpolate';
import { type CSSProperties, type JSX, useMemo, useRef, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { instant } from '../../engine/kernel/ids';
import { instantAt, secondAt } from '../../engine/story/reading';
import { newsOf } from '../../state/player/position';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { ChapterList } from '../actions/menu/chapter-list';
import { usePresentChapter } from '../caption/chapters';
import { useToldRun } from '../layout/use-story';
import { eraColour, eraName } from '../stage/era-colour';
import { useSliderRole } from '../views/time/time-slider';
import { usePlayhead } from '../views/time/use-playhead';
import { nameOf, type Part, partsAround, type Segment, segmentsOf, shareOf } from './segments';
import { useDrag } from './use-drag';
import { useLastSeenScene } from './use-last-seen-scene';
import './chapter-slider.css';

/** If some chapters are folded, their lists take room too. Where only two names fit, the current chapter keeps its own. */
const namedAmongMany = (most: number): number => (most < 3 ? 1 : Math.max(3, most - 1));

type Seconds = Pick<Segment, 'from' | 'to'>;

/** The chapters of the run. A click goes to the start of one, and dragging goes to any instant. */
export function ChapterSlider({ most }: { readonly most: number }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const run = useToldRun();
  const lastSeen = useLastSeenScene();
  const present = Math.max(0, usePresentChapter());
  // While you drag, the widths must stay the same. Otherwise time would move away under the pointer.
  const [held, hold] = useState<{ readonly centre: number; readonly seen: number } | null>(null);
  const { centre, seen } = held ?? { centre: present, seen: lastSeen };
  const segments = useMemo(() => segmentsOf(run, seen), [run, seen]);
  const parts = partsAround(segments.length, centre, segments.length > most ? namedAmongMany(most) : most);
  const track = useRef<HTMLDivElement>(null);
  const secondsOf = ({ first, end }: Part): Seconds => ({
    from: segments[first]?.from ?? 0,
    to: segments[end - 1]?.to ?? 0,
  });
  const goUnder = (x: number): void => {
    const boxes = [...(track.current?.querySelectorAll('.chapter') ?? [])].map((each) => each.getBoundingClientRect());
    const under = Math.max(
      0,
      boxes.findLastIndex(({ left }) => left <= x),
    );
    const [part, box] = [parts[under], boxes[under]];
    if (part === undefined || box === undefined) return;
    const { from, to } = secondsOf(part);
    const second = interpolateNumber(from, to)(shareOf(x, box.left, box.right));
    player.getState().stopAt(instant(Math.round(instantAt(run.reading, second))));
  };
  const drag = useDrag(
    (x) => {
      hold(held ?? { centre, seen });
      goUnder(x);
    },
    () => hold(null),
  );
  const buttonOf = (segment: Segment, position: number): JSX.Element | null =>
    segment.title && (
      <button
        key={position}
        type="button"
        aria-current={position === present ? 'step' : undefined}
        title={nameOf(segment, t)}
        onClick={() => {
          player.getState().dismissNotice();
          player.getState().seek(segment.start);
        }}
      >
        <span>{nameOf(segment, t)}</span>
      </button>
    );
  return (
    // biome-ignore lint/a11y/useSemanticElements: two runs side by side must not have two landmarks with the same name
    <div
      ref={track}
      role="group"
      className="chapters"
      aria-label={t('story.chapters')}
      data-testid="chapters"
      {...drag}
    >
      <Position />
      {parts.map((part) => {
        const { first, end, isFolded } = part;
        const buttons = segments.slice(first, end).map((segment, i) => buttonOf(segment, first + i));
        const era = segments[end - 1]?.era ?? null;
        // The titles far from the playhead give way first.
        const style = {
          flexShrink: 40 ** Math.min(Math.abs(first - centre), most),
          '--era': era === null || eraName(era) === 'none' ? undefined : eraColour(era, '-mid'),
        } as CSSProperties;
        return (
          <div
            key={first}
            className={era === null ? 'chapter' : 'chapter is-reached'}
            data-folded={isFolded || undefined}
            style={style}
            onPointerUp={buttons.some(Boolean) ? undefined : ({ clientX }) => goUnder(clientX)}
          >
            {isFolded ? <ChapterList buttons={buttons} /> : buttons}
            {first <= present && present < end && <Knob {...secondsOf(part)} />}
          </div>
        );
      })}
    </div>
  );
}

/** The slider for the keyboard and for screen readers. */
const Position = (): JSX.Element => <div className="chapters-position" {...useSliderRole('story.position')} />;

/** It moves with every frame, without rendering. */
function Knob({ from, to }: Seconds): JSX.Element {
  const { reading } = useToldRun();
  const knob = useRef<HTMLSpanElement>(null);
  // The last chapter of a live cluster keeps growing. A share of it would jump back each time.
  const isAfterStory = usePlayer(({ life }) => newsOf(life) !== null);
  usePlayhead((when) => {
    const share = isAfterStory ? 1 : shareOf(secondAt(reading, when), from, to);
    knob.current?.style.setProperty('transform', `translateX(${(share * 100).toFixed(1)}%)`);
  });
  return <span className="chapter-knob" ref={knob} />;
}
