import { type JSX, type ReactNode, useMemo } from 'react';
import type { Translate } from '../../i18n/translator';
import { useWords } from '../../i18n/use-words';
import type { ProcessId } from '../../kernel/ids';
import { nameIn, processOf } from '../../kernel/world';
import type { PlayerState } from '../../player/contract';
import { headingIn } from '../../player/heading';
import { momentsIn } from '../../player/lock-step';
import { usePair } from '../../player/pair';
import { currentTrace, worldAtPlayhead } from '../../player/selectors';
import { usePlayer } from '../../player/use-player';
import type { Measures } from '../story/measures';
import { describeDisk } from '../story/stage/describe-card';
import { ProtocolName } from '../story/talk/protocol-name';
import { type SharedTime, StoryTime } from '../story/time/story-time';
import { MeasuresContext, useIsOver, useScene } from '../story/use-story';
import './short-story.css';

interface ShortStoryProps {
  readonly page: Measures;
  /** Of the time line, in the units of the page. */
  readonly height: number;
  readonly time?: SharedTime | undefined;
  /** The process whose disk matters. Two runs that differ only in a rule show it instead of their protocol. */
  readonly watched?: ProcessId | undefined;
  readonly children?: ReactNode;
}

/** A run without its cards: the claim, the reason and the time line. So two runs fit into a frame or on a phone. */
export function ShortStory({ page, height, time, watched, children }: ShortStoryProps): JSX.Element {
  const t = useWords();
  const scene = useScene();
  const count = usePlayer((state) => currentTrace(state).setup.processes.length);
  const claim = scene?.claim;
  const summary = usePlayer((state) => headingIn(state.scenario, state.language).summary);
  const isAboutRule = usePair((pair) => pair !== null && momentsIn(pair).length > 0);
  const isSummed = useIsOver() && isAboutRule && claim?.tone === 'plain' && summary !== '';
  const measures = useMemo(() => timeOf(page, height, count), [page, height, count]);
  return (
    <div className="short">
      <div className="short-says">
        {watched === undefined && (
          <p className="short-protocol">
            <ProtocolName />
          </p>
        )}
        {children}
        <h1 className={claim?.tone === 'broken' ? 'is-broken' : undefined} data-testid="claim">
          {claim === undefined ? null : t(claim.says.id, claim.says.values)}
        </h1>
        <p>{isSummed ? <strong>{summary}</strong> : claim?.because && t(claim.because)}</p>
        {watched !== undefined && <Disk id={watched} />}
      </div>
      <div className="short-time" style={{ height: `calc(${height} * var(--u))` }}>
        <MeasuresContext value={measures}>
          <StoryTime shared={time} />
        </MeasuresContext>
      </div>
    </div>
  );
}

function Disk({ id }: { readonly id: ProcessId }): JSX.Element {
  const t = useWords();
  const text = usePlayer((state) => diskText(state, id, t));
  return (
    <p className="short-disk" data-testid="short-disk">
      {text}
    </p>
  );
}

/** The end of a log says the most, and the line is short. */
const mostCells = 3;

export function diskText(state: PlayerState, id: ProcessId, t: Translate): string {
  const world = worldAtPlayhead(state);
  const process = processOf(world, id);
  if (process === undefined) return '';
  const { kept = [], cells } = state.entry.story.place(process, world);
  const log = cells.filter(({ where }) => where === 'disk').map(({ label }) => label);
  const parts = [
    ...describeDisk({ kept, cells: [] }, t),
    ...(log.length === 0
      ? []
      : [t('lock-step.log', { count: log.length, entries: log.slice(-mostCells), isCut: log.length > mostCells })]),
  ];
  const isWriting = Boolean(process.disk.writing);
  return t('lock-step.disk', { name: nameIn(currentTrace(state), id), isWriting, parts, count: parts.length });
}

const widestPitch = 60;

/** The lanes share the whole height. The widths are also in short-story.css. */
function timeOf(page: Measures, height: number, count: number): Measures {
  const { kind, width, margin, time } = page;
  // The layout of the time line gives five lanes their pitch, and shrinks more of them.
  const pitch = Math.min(widestPitch, (height - time.head) / count) * Math.max(1, count / 5);
  return {
    ...page,
    // The knob of the playhead needs a margin.
    ...{ width: kind === 'phone' ? width - 2 * margin : 720, height, margin: 12 },
    time: { top: 0, head: time.head, pitch, bar: pitch * 0.68 },
  };
}
