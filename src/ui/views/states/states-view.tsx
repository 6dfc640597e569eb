import { type JSX, type SVGProps, useMemo, useRef, useState } from 'react';
import type { DrawnState } from '../../../engine/contract/diagram';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProcessId } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { usePlayer } from '../../../state/player/use-player';
import { Button, Tabs } from '../../controls';
import { late } from '../../late/late';
import type { ViewProps } from '../../layout/box';
import { useLeastText } from '../use-least-text';
import { AddObserver } from './add-observer';
import { chartsOf, focusIn, menuSize } from './charts';
import { hasAll } from './close-ups';
import { type FigureNow, figureNow, type SeatedToken } from './figure-now';
import { type Controls, FigurePicture } from './figure-picture';
import { type Point, written } from './geometry';
import { type Moment, movedLast } from './moment';
import type { Sheet } from './sheets';
import { useMoment } from './use-moment';
import { useTravel } from './use-travel';
import { describeArrow, fullName, type Wording, wordingOf } from './wording';

const StateDetails = late(async () => (await import('./state-details')).StateDetails);

/** The state charts of the run, with each process as a token on its state. */
export function StatesView({ box, isEditable = false, listWidth = 0 }: ViewProps): JSX.Element | null {
  const { width, height } = box;
  const t = useWords();
  const portrait = usePlayer((state) => state.entry.portrait);
  const setup = usePlayer((state) => currentTrace(state).setup);
  const selected = usePlayer(({ selection }) => (selection?.type === 'process' ? selection.id : null));
  const diagrams = useMemo(
    () => portrait.diagrams(setup).filter(({ processes }) => processes.length > 0),
    [portrait, setup],
  );
  const wording = useMemo(() => wordingOf(t, portrait, setup.code), [t, portrait, setup.code]);
  const leastText = useLeastText(box);
  const [isWhole, setWhole] = useState(false);
  // Below the list of views, only one line is free.
  const isMenuOutside = listWidth > 0 && diagrams.length === 1;
  const charts = useMemo(
    () => chartsOf(diagrams, { width, height }, wording, { leastText, isWhole, isMenuOutside }),
    [diagrams, width, height, wording, leastText, isWhole, isMenuOutside],
  );
  const moment = useMoment(setup, diagrams);
  // A narrow box shows one kind of process: the chosen one, that of the selected process, or the one that has moved last.
  const [chosen, choose] = useState<string | null>(null);
  const [moved, setMoved] = useState<string | null>(null);
  const latest = movedLast(moment) ?? moved;
  if (latest !== moved) setMoved(latest);
  const ofSelected = moment.tokens.find(({ process }) => process === selected)?.diagram;
  const named = (kind: string | null) => diagrams.find(({ name }) => name === kind);
  const diagram = named(chosen) ?? named(ofSelected ?? latest) ?? diagrams[0];
  if (diagram === undefined) return null;
  const sheet = charts.sheetFor(diagram, focusIn(moment, diagram, selected));
  return (
    <div className="states" data-testid="states" style={{ fontSize: `calc(${menuSize(leastText)} * var(--u))` }}>
      <div
        className="states-kinds"
        data-beside={isMenuOutside || charts.origin[0] > 0 || undefined}
        style={isMenuOutside ? { inset: `auto auto 0 calc(${-listWidth} * var(--u) - 0.5em)` } : undefined}
      >
        {sheet.figures.length < diagrams.length && (
          <Tabs
            label={t('story.states.kinds')}
            value={diagram.name}
            values={diagrams.map(({ name }) => name)}
            say={wording.name}
            choose={(kind) => choose(kind === chosen ? null : kind)}
          />
        )}
        {charts.needsCloseUps && (
          <Button kind="quiet" data-testid="whole-chart" onClick={() => setWhole(!isWhole)}>
            {t(isWhole ? 'story.states.closeUp' : 'story.states.whole')}
          </Button>
        )}
      </div>
      <LiveSheet
        sheet={sheet}
        origin={charts.origin}
        moment={moment}
        wording={wording}
        selected={selected}
        width={width}
        height={height}
        isEditable={isEditable}
      />
    </div>
  );
}

interface LiveSheetProps {
  readonly sheet: Sheet;
  readonly origin: Point;
  readonly moment: Moment;
  readonly wording: Wording;
  readonly selected: ProcessId | null;
  readonly width: number;
  readonly height: number;
  readonly isEditable: boolean;
}

function LiveSheet({
  sheet,
  origin,
  moment,
  wording,
  selected,
  width,
  height,
  isEditable,
}: LiveSheetProps): JSX.Element {
  const t = useWords();
  const select = usePlayer((state) => state.select);
  const [opened, open] = useState<DrawnState | null>(null);
  const figures = useMemo(
    () => sheet.figures.map((figure) => figureNow(figure, moment, wording, selected)),
    [sheet, moment, wording, selected],
  );
  const picture = useRef<SVGSVGElement>(null);
  useTravel(picture, figures);
  const controls: Controls = {
    state: (state) => ({
      ...buttonFor(() => open(state === opened ? null : state)),
      'aria-label': t('story.states.about', { state: fullName(state, wording) }),
      'aria-expanded': state === opened,
    }),
    // A label has its meaning from its arrow, which a listener cannot see.
    arrow: (arrow, cause) => ({ role: 'img', 'aria-label': describeArrow(arrow, cause, wording) }),
    token: (token) => ({
      ...buttonFor(() => select(token.isSelected ? null : { type: 'process', id: token.process })),
      'aria-label': describeToken(token, t, wording),
      'aria-pressed': token.isSelected,
    }),
  };
  const home = opened && figures.find(({ drawing }) => drawing.states.includes(opened));
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG cannot be a fieldset. */}
      <svg
        ref={picture}
        role="group"
        className="states-picture"
        viewBox={`0 0 ${width} ${height}`}
        aria-label={t('story.states.title')}
      >
        <g transform={`translate(${written(origin)}) scale(${sheet.scale.toFixed(3)})`}>
          {figures.map((figure) => (
            <FigurePicture
              key={figure.diagram.name}
              figure={figure}
              wording={wording}
              hasTitle={figures.length > 1}
              controls={controls}
            />
          ))}
        </g>
      </svg>
      {isEditable && <AddObserver figures={figures} origin={origin} scale={sheet.scale} />}
      <p className="visually-hidden">{figures.flatMap((figure) => describeMoves(figure, t, wording)).join(' ')}</p>
      {home && (
        <StateDetails
          state={opened}
          drawing={home.diagram.drawings.find((drawing) => hasAll(drawing, [opened.id])) ?? home.drawing}
          wording={wording}
          side={origin[0] + (home.at[0] + home.rectOf(opened).x) * sheet.scale < 0.4 * width ? 'right' : 'left'}
          onClose={() => open(null)}
        />
      )}
    </>
  );
}

/** Only Enter presses it, because the space bar always plays. */
const buttonFor = (press: () => void): SVGProps<SVGGElement> => ({
  role: 'button',
  tabIndex: 0,
  onClick: press,
  onKeyDown(event) {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    press();
  },
});

function describeToken({ name, shownIn, isUnsaved }: SeatedToken, t: Translate, wording: Wording): string {
  const state = fullName(shownIn, wording);
  return t('story.states.token', { name, state: isUnsaved ? t('story.states.unsaved', { state }) : state });
}

const describeMoves = ({ tokens, lit }: FigureNow, t: Translate, wording: Wording): readonly string[] =>
  tokens.flatMap(({ name, hops }) =>
    hops
      .filter((hop) => lit.includes(hop))
      .map(({ arrow, cause }) =>
        t('story.states.move', {
          name,
          from: wording.name(arrow.from),
          to: wording.name(arrow.to),
          cause: wording.cause(cause),
        }),
      ),
  );
