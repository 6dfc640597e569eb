import { type JSX, useMemo } from 'react';
import { alikeId, foundId } from '../../../engine/findings/found-id';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { otherSide, type Side } from '../../../engine/runs/two-runs';
import type { ViewName } from '../../../engine/story/view-names';
import { momentsIn } from '../../../state/page/compare/lock-step';
import { lookAt, type Pair } from '../../../state/page/compare/pair';
import { usePageStore } from '../../../state/page/use-page';
import type { PlayerState } from '../../../state/player/contract';
import { PlayerContext, usePlayer, usePlayerStore, useRun } from '../../../state/player/use-player';
import { Band } from '../../../ui/band/band';
import type { BandMeasures } from '../../../ui/band/layout';
import { useShownView } from '../../../ui/band/shown-view';
import { SmallBand } from '../../../ui/band/small-band';
import { protocolNameIn, useProtocolName } from '../../../ui/caption/protocol-name';
import type { AnswerType } from '../../../ui/caption/story-talk';
import { compactMeasures, type Measures } from '../../../ui/layout/measures';
import { branchName } from '../../../ui/panels/branch-name';
import { StoryPart } from '../../../ui/story-part';
import type { SharedTime } from '../../../ui/views/time/story-time';
import { TimeView } from '../../../ui/views/time/time-view';
import { ShortStory } from './short-story';
import { toldTallies } from './told-tallies';
import '../../../ui/compact.css';

interface HalfProps {
  readonly side: Side;
  readonly pair: Pair;
  readonly page: Measures;
  readonly answer: AnswerType;
  readonly time: SharedTime;
  /** Whether there is room for only one picture: on a phone and in a frame. */
  readonly isShort: boolean;
  /** Whether only the other run has a new sentence. */
  readonly isSilent: boolean;
}

/** One of the two runs. It becomes the current run when the user clicks it or moves the focus into it. */
export function Half({ side, pair, page, answer, time, isShort, isSilent }: HalfProps): JSX.Element {
  const store = usePageStore();
  const t = useWords();
  const hasRule = pair.crux !== undefined;
  // The runs of the checker differ on their disks.
  const hasCards = useRun(pair.runs[0], ({ scenario }) => scenario.id === foundId) || hasRule;
  const markedDisk = useRun(
    pair.runs[side],
    ({ playhead }) => momentsIn(pair).find(({ at }) => at[side] === playhead)?.otherDisk,
  );
  // With new measures, the page would draw both time lines again for each sentence.
  const marked = useMemo(() => ({ ...page, markedDisk }), [page, markedDisk]);
  return (
    <PlayerContext value={pair.runs[side]}>
      <section
        className="pair-run"
        aria-label={t('lock-step.run', { number: side + 1 })}
        aria-current={pair.side === side}
        data-silent={isSilent || undefined}
        data-testid={`run-${side + 1}`}
        onPointerDownCapture={() => lookAt(store, side)}
        onFocusCapture={() => lookAt(store, side)}
      >
        {isShort ? (
          <ShortStory
            page={marked}
            time={time}
            height={page.kind === 'phone' ? (hasCards ? 196 : 176) : (page.height - (hasRule ? ruleLine : 0)) / 2 - 62}
            hasCards={hasCards}
          >
            <RunTitle side={side} pair={pair} />
          </ShortStory>
        ) : (
          <>
            <RunTitle side={side} pair={pair} hasProtocol={page.kind === 'projector'} />
            <HalfStory {...{ pair, answer, time }} page={marked} />
          </>
        )}
      </section>
    </PlayerContext>
  );
}

/** The stage and the band of one run. */
function HalfStory({ pair, page, answer, time }: Pick<HalfProps, 'pair' | 'page' | 'answer' | 'time'>): JSX.Element {
  const view = useShownView();
  const hasRule = pair.crux !== undefined;
  const isProjected = page.kind === 'projector';
  const sizes = useMemo(
    () => (isProjected ? projected(page, hasRule, view, view !== 'time') : halfOf(page, hasRule, view)),
    [isProjected, page, hasRule, view],
  );
  return (
    <StoryPart {...sizes} answer={answer} talliesIn={pair.crux && toldTallies}>
      {isProjected ? (
        <SmallBand shared={time} magnified={magnified} />
      ) : (
        <Band measures={sizes.measures} time={(box) => <TimeView box={box} shared={time} />} />
      )}
    </StoryPart>
  );
}

interface HalfMeasures {
  readonly measures: BandMeasures;
  readonly near?: Measures;
}

interface RunTitleProps extends Pick<HalfProps, 'side' | 'pair'> {
  readonly hasProtocol?: boolean;
}

/** Its number, the scenario, and the branch if there are several. What tells the runs apart comes first. */
function RunTitle({ side, pair, hasProtocol = false }: RunTitleProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const title = usePlayer((state) => state.title);
  const other = pair.runs[otherSide(side)];
  const theirTitle = useRun(other, (state) => state.title);
  const [start, end] = splitTitle(title, theirTitle);
  const { name, variant } = useProtocolName();
  const theirs = useRun(other, (state) => protocolNameIn(state.entry, currentTrace(state), t).variant);
  const theirName = useRun(other, (state) => protocolNameIn(state.entry, currentTrace(state), t).name);
  const branch = usePlayer(({ branches, branch }) =>
    branches.length === 1 ? undefined : branches.find(({ id }) => id === branch),
  );
  const isFound = useRun(pair.runs[1], ({ scenario }) => scenario.id === alikeId);
  // The names tell the runs apart, so the rest is shown whole or not at all.
  if (hasProtocol && name !== theirName && branch === undefined)
    return (
      <p className="pair-title is-named">
        <strong>
          {side + 1} {name}
        </strong>
        {variant !== '' && <span> {variant}</span>}
        <span> · {title}</span>
      </p>
    );
  if (pair.crux !== undefined && branch === undefined) return <RuleTitle {...{ side, pair }} />;
  // Two runs of the checker have one protocol, and need the room for their titles.
  if (isFound && branch === undefined)
    return (
      <p className="pair-title is-named is-found">
        <strong>
          {t('lock-step.run', { number: side + 1 })} · {title}
        </strong>
      </p>
    );
  return (
    <p className="pair-title">
      <strong>
        {side + 1} {hasProtocol && name}
      </strong>
      {hasProtocol && `${variant === theirs ? '' : ` ${variant}`} ·`}{' '}
      {title === theirTitle && branch ? null : (
        <>
          <strong>{start}</strong>
          {end}
        </>
      )}
      {branch === undefined ? null : <strong> {branchName(branch, player.getState(), t)}</strong>}
      {hasProtocol && variant === theirs && variant !== '' && ` · ${variant}`}
    </p>
  );
}

/** The line above both runs quotes the rule. */
export function RuleTitle({ side, pair: { runs } }: RunTitleProps): JSX.Element {
  const t = useWords();
  const count = useRun(runs[0], (state) => currentTrace(state).setup.rulesOff.length);
  const settingIn = (state: PlayerState): string =>
    t(state.entry.portrait.setting?.(currentTrace(state).setup.config) ?? '');
  const settings = [useRun(runs[0], settingIn), useRun(runs[1], settingIn)];
  return (
    <p className="pair-title is-named">
      <strong>
        {side + 1} {t(side === 0 ? 'lock-step.without' : 'lock-step.with', { count })}
      </strong>
      {settings[0] !== settings[1] && <span> · {settings[side]}</span>}
    </p>
  );
}

/** Splits off the first words of a title if only they differ from the other title, as in “Without” and “With”. */
export function splitTitle(title: string, other: string): readonly [string, string] {
  let shared = 0;
  while (shared < title.length && title.at(-1 - shared) === other.at(-1 - shared)) shared++;
  const own = shared > title.length / 2 ? title.length - shared : 0;
  return [title.slice(0, own), title.slice(own)];
}

/** The head of the page, the title of a run and the bar. */
const others = 54 + 34 + 52;
/** The line that quotes a rule. Also in lock-step.css. */
const ruleLine = 32;

/** A claim and its reason can have two lines here, so everything below it is lower than elsewhere. The texts are placed in lock-step.css. */
function halfOf({ width, height, markedDisk }: Measures, hasRule: boolean, view: ViewName): HalfMeasures {
  const half = compactMeasures(width / 2, height - others - (hasRule ? ruleLine : 0));
  const lower = <Part extends { readonly top: number }>(part: Part, by = 20): Part => ({ ...part, top: part.top + by });
  return {
    measures: { ...half, markedDisk, sky: lower(half.sky, 40), card: lower(half.card), band: { top: 484, view } },
  };
}

/** The smallest text on a phone is 15 units high, and a projector needs 24. Also in lock-step.css. */
const smallestFont = 15;
const magnified = 24 / smallestFont;
const border = 4;

/** Half a projector is as narrow as a phone for texts of its size. So it shows the pictures of a phone, magnified. */
function projected(
  { width, height, markedDisk }: Measures,
  hasRule: boolean,
  view: ViewName,
  hidesDisks: boolean,
): HalfMeasures {
  const half = compactMeasures(width / 2, height - border - (hasRule ? ruleLine : 0));
  const card = { top: hasRule ? 148 : 160, memory: 70, disk: 72 };
  const top = (hasRule ? 324 : 338) - (hidesDisks ? card.disk : 0);
  const near: Measures = {
    ...{
      kind: 'phone',
      width: half.width / magnified,
      height: half.height / magnified,
      margin: half.margin / magnified,
    },
    ...{ markedDisk, hidesDisks, gap: 6, sky: { top: 98, turn: 14 }, card, fullCard: card, smallestFont },
    time: { top, head: 25, pitch: hasRule ? 16 : 17, bar: 14 },
  };
  return {
    measures: {
      ...half,
      card: { ...half.card, top: card.top * magnified },
      hidesDisks,
      band: { top: top * magnified, view },
    },
    near,
  };
}
