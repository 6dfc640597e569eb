import { type ComponentProps, type JSX, type MouseEvent, type ReactNode, useMemo, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Diagram } from '../../../engine/messages/diagram/diagram';
import { draw } from '../../../engine/messages/diagram/draw';
import type { Drawing, Target } from '../../../engine/messages/diagram/drawing';
import { drawNames } from '../../../engine/messages/diagram/lanes';
import { sizes } from '../../../engine/messages/diagram/shapes';
import { stagePaints } from '../../../engine/messages/diagram/stage-paints';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { usePlayer } from '../../../state/player/use-player';
import { keepFocus } from '../fill-button';
import type { Sight } from './follow';
import { targetAt } from './pick';
import { Shapes } from './shapes';
import { longestGlide, useGlide } from './use-glide';
import { useInSight, useScrollTop } from './use-scrolling';
import type { TopEdge } from './use-top-edge';

interface DiagramWindowProps extends ComponentProps<'section'> {
  readonly trace: AnyTrace;
  readonly diagram: Diagram;
  readonly sight: Sight;
  readonly edge: TopEdge;
  readonly step: number;
  readonly lit: ReadonlySet<number>;
  /** The lane of the current step, which a paused run keeps in sight. */
  readonly currentX?: number | undefined;
  /** The pixels of one unit of the diagram. */
  readonly zoom: number;
  /** They lie over the names. */
  readonly children?: ReactNode;
  pick?(target: Target | null): void;
}

/** In pixels. Browsers limit the height of an element, so a longer diagram scrolls faster than its bar. */
const longestScroll = 4_000_000;

/** The names, and the rows that are in sight. They stay in place while the browser scrolls an empty element behind them. */
export function DiagramWindow(props: DiagramWindowProps): JSX.Element {
  const { trace, diagram, sight, edge, step, lit, currentX, zoom, children, pick, ...rest } = props;
  const story = usePlayer(({ entry }) => entry.story);
  const isPlaying = usePlayer((state) => state.isPlaying);
  const { width, lanes } = diagram;
  const [first, top, bottom] = [sight.rows.top, edge.top - longestGlide, edge.top + sight.height];
  const names = useMemo(() => <Shapes shapes={drawNames({ width, lanes })} />, [width, lanes]);
  const drawing = useMemo(
    () => draw(diagram, { top: Math.max(first, top), bottom, paints: stagePaints(trace, story), lit }),
    [diagram, first, top, bottom, trace, story, lit],
  );
  const rows = useMemo(() => <Rows drawing={drawing} />, [drawing]);
  const picture = useRef<HTMLDivElement>(null);
  useGlide(picture, edge.top, step, zoom);
  const scale = Math.min(zoom, longestScroll / (edge.lowest - first));
  const scroller = useRef<HTMLElement>(null);
  // While the run plays, each step has another lane, and following them would shake the picture.
  useInSight(scroller, isPlaying || currentX === undefined ? null : currentX * zoom);
  const onScroll = useScrollTop(scroller, (edge.top - first) * scale, (pixels) =>
    edge.scrollTo(first + pixels / scale),
  );
  const targetOf = ({ clientX, clientY, currentTarget }: MouseEvent): Target | null => {
    const corner = currentTarget.getBoundingClientRect();
    return targetAt(drawing, (clientX - corner.left) / zoom, top + (clientY - corner.top) / zoom);
  };
  const point = (event: MouseEvent<HTMLElement>): void => {
    event.currentTarget.title = targetOf(event)?.text ?? '';
  };
  const height = Math.floor((sizes.namesHeight + sight.height) * zoom);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <section className="messages-scroller" tabIndex={0} data-step={step} ref={scroller} onScroll={onScroll} {...rest}>
        <div style={{ width: width * zoom, height: `calc(100% + ${Math.round((edge.lowest - first) * scale)}px)` }}>
          <div className="messages-window" style={{ height }}>
            <div className="messages-names">
              <svg aria-hidden="true" viewBox={`0 0 ${width} ${sizes.namesHeight}`}>
                {names}
              </svg>
              {children}
            </div>
            <div
              ref={picture}
              className="messages-picture"
              aria-hidden="true"
              style={{ marginTop: -longestGlide * zoom }}
              onMouseDown={keepFocus}
              onMouseMove={point}
              onClick={(event) => pick?.(targetOf(event))}
            >
              <svg role="presentation" viewBox={`0 ${top} ${width} ${bottom - top}`}>
                {rows}
              </svg>
            </div>
          </div>
        </div>
      </section>
      {!isPlaying && <RowTexts drawing={drawing} />}
    </>
  );
}

const Rows = ({ drawing }: { readonly drawing: Drawing }): JSX.Element => (
  <>
    <Shapes shapes={drawing.behind} />
    {drawing.rows.map(({ key, type, shapes }) => (
      <g key={key} data-row={type}>
        <Shapes shapes={shapes} />
      </g>
    ))}
  </>
);

/** For a screen reader. */
function RowTexts({ drawing }: { readonly drawing: Drawing }): JSX.Element {
  const t = useWords();
  return (
    <ol className="visually-hidden" aria-label={t('story.view.messages')}>
      {drawing.rows.map(({ key, text }) => (
        <li key={key}>{text}</li>
      ))}
    </ol>
  );
}
