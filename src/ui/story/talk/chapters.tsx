import { type JSX, useLayoutEffect, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Instant } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { endOf } from '../../../engine/runs/timeline';
import type { Chapter } from '../../../engine/story/chapters';
import { secondAt } from '../../../engine/story/reading';
import { isChanged } from '../../../state/player/branches';
import type { PlayerState } from '../../../state/player/contract';
import { sceneAt, type ToldRun } from '../../../state/player/told-run';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { ChapterList } from '../menu/chapter-list';
import { textWidth } from '../text-width';
import { useStoryMeasures, useToldRun } from '../use-story';
import { chaptersThatFit } from './chapter-room';
import { NoticeLine, useIsNoticed } from './notice-line';
import { ProtocolName, useProtocolName } from './protocol-name';
import './chapters.css';

const sizes = { projector: 24, laptop: 20, phone: 17, compact: 16 } as const;
/** The signs of a presentation are at the end of the line. A run that the user has changed has two of them. */
const signRoom = (state: PlayerState): number => (isChanged(state) ? 390 : 130);

/** The line above the claim: the protocol, and either the chapters or a question. */
export function ChapterLine({ children }: { readonly children: JSX.Element }): JSX.Element {
  // A projector has no head, so notices stand here.
  const { kind } = useStoryMeasures();
  const isNoticed = useIsNoticed() && kind === 'projector';
  return (
    <div className="story-chapters">
      <strong className="story-protocol">
        <ProtocolName />
      </strong>
      {isNoticed ? <NoticeLine /> : children}
    </div>
  );
}

/** The chapters of the run. The present one has a line that grows while the run plays. */
export function Chapters(): JSX.Element {
  const t = useWords();
  const { kind, width, margin } = useStoryMeasures();
  const player = usePlayerStore();
  const run = useToldRun();
  const present = usePresentChapter();
  const { name, variant } = useProtocolName();
  const signs = usePlayer(signRoom);
  const size = sizes[kind];
  const gap = 1.6 * size;
  const titles = run.chapters.map(({ title }) => (title === null ? '' : t(title)));
  const widths = titles.map((title) => textWidth(title, size, true) + gap);
  // Around the name and its variant there are two spaces and a line.
  const protocol = textWidth(name, size, true) + textWidth(variant, size) + 2.1 * size;
  const room = width - 2 * margin - protocol - (kind === 'projector' ? signs : 0);
  const { from, to } = chaptersThatFit(widths, present, room, size + gap);
  const goTo = (chapter: number): void => {
    const scene = run.chapters[chapter]?.scenes[0];
    if (scene === undefined) return;
    player.getState().dismissNotice();
    player.getState().seek(scene.at);
  };
  const buttons = titles.map((title, i) =>
    title === '' ? null : (
      <button
        // biome-ignore lint/suspicious/noArrayIndexKey: two chapters can have the same title
        key={i}
        type="button"
        aria-current={i === present ? 'step' : undefined}
        data-title={title}
        onClick={() => goTo(i)}
      >
        {title}
        {i === present ? <Progress run={run} present={present} /> : null}
      </button>
    ),
  );
  return (
    // biome-ignore lint/a11y/useSemanticElements: two runs side by side must not have two landmarks with the same name
    <div role="group" className="story-titles" aria-label={t('story.chapters')} data-testid="chapters">
      {from > 0 && <ChapterList buttons={buttons.slice(0, from)} />}
      {buttons.slice(from, to)}
      {to < titles.length && <ChapterList buttons={buttons.slice(to)} />}
    </div>
  );
}

/** The position of the chapter at the playhead. */
export function usePresentChapter(): number {
  const run = useToldRun();
  return usePlayer((state) => chapterAt(run.chapters, sceneAt(run, state.step)));
}

/** The position of the chapter that contains a scene. */
export function chapterAt(chapters: readonly Chapter[], scene: number): number {
  let before = 0;
  return chapters.findIndex(({ scenes }) => {
    before += scenes.length;
    return scene < before;
  });
}

/** The share of the chapter's reading time that has passed. */
function shareRead({ chapters, reading }: ToldRun, present: number, now: Instant, end: Instant): number {
  const startOf = (chapter: number): number => secondAt(reading, chapters[chapter]?.scenes[0]?.at ?? end);
  const [from, to] = [startOf(present), startOf(present + 1)];
  return to <= from ? 1 : Math.min(1, Math.max(0, (secondAt(reading, now) - from) / (to - from)));
}

/** The line moves with every frame, without rendering. */
function Progress({ run, present }: { readonly run: ToldRun; readonly present: number }): JSX.Element {
  const player = usePlayerStore();
  const line = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const place = (state: PlayerState): void => {
      const share = shareRead(run, present, state.playhead, endOf(currentTrace(state)));
      line.current?.style.setProperty('--share', share.toFixed(3));
    };
    place(player.getState());
    return player.subscribe(place);
  }, [player, run, present]);
  return <span className="story-progress" ref={line} />;
}
