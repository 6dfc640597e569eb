import { type JSX, type ReactNode, useEffect, useRef, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { OverviewId, PageStore, Whereabouts } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';
import { factsOf, sections } from '../../state/page/routes';
import { presenting, usePresenting } from '../../state/page/talk/presenting';
import { returnToSlide } from '../../state/page/talk/return-to-slide';
import { useDialogId, usePage, usePageStore } from '../../state/page/use-page';
import { isFindingTold, leaveCover, restoreFinding } from '../../state/page/way-back';
import { Button } from '../controls';
import { showModal } from '../controls/show-modal';
import { Header } from '../header/header';
import type { HeaderTool } from '../header/tools';
import { inEnglish } from '../keys/key-press';
import { textFields } from '../keys/text-fields';
import { useKeys } from '../keys/use-keys';
import { useMeasures } from '../layout/measures';

interface CoverProps {
  readonly id: OverviewId;
  readonly label: string;
  /** It stands before the choices. */
  readonly title?: string;
  readonly tools?: readonly HeaderTool[];
  /** The tabs in the second row of the header. */
  readonly choices: ReactNode;
  /** A selector for what gets the focus at first. */
  readonly first: string;
  /** A selector for the main button of a long page. A clicker scrolls through the page, and then presses it. */
  readonly main?: string;
  readonly children: ReactNode;
}

/** A screen that lies over the run. The run pauses behind it and continues if the user returns to it. */
export function Cover({ id, label, title, tools = [], choices, first, main, children }: CoverProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const isPresenting = usePresenting(({ isOn }) => isOn);
  const { kind } = useMeasures(isPresenting);
  const backId = usePage(({ where }) => backIdOf(where));
  const element = useRef<HTMLDialogElement>(null);
  const [wasPlaying] = useState(() => currentState(page).isPlaying);
  const isInFront = useDialogId() === null;
  // Back can restore the screen together with a dialog. The one that opens last would lie on top.
  const [isOpen, setOpen] = useState(isInFront);
  if (isInFront && !isOpen) setOpen(true);
  useEffect(() => {
    currentState(page).pause();
    if (!isOpen) return;
    const leave = showModal(element.current);
    element.current?.querySelector<HTMLElement>(first)?.focus();
    return leave;
  }, [page, first, isOpen]);
  useKeys('dialog', (event) => {
    if (page.getState().where.dialog !== null) return false;
    if (event.key.length === 1 && event.target instanceof Element && event.target.matches(textFields)) return false;
    // The key that has opened this dialog must not scroll it too.
    if (element.current !== null && !event.defaultPrevented) takeKey(event, element.current, page, main);
    if (event.key !== '/') return event.defaultPrevented;
    // Otherwise a typed question would be taken for keys. The search must not get the slash itself.
    page.getState().openDialog('picker');
    return true;
  });
  const leave = (): void => {
    leaveCover(page);
    if (wasPlaying) currentState(page).play();
  };
  const close = (): void => element.current?.close();
  const row = (title || choices) && (
    <>
      {title && <strong className="cover-title header-name">{title}</strong>}
      {choices}
    </>
  );
  const back = backId && (
    <button type="button" className="text-link" data-testid="leave-cover" onClick={close}>
      {t(backId)}
    </button>
  );
  return (
    <dialog
      ref={element}
      className="story cover"
      data-kind={kind}
      data-presenting={isPresenting || undefined}
      data-testid={`dialog-${id}`}
      aria-label={label}
      onClose={leave}
    >
      {isPresenting ? (
        <header className="cover-bar">
          {row}
          <span>{main && kind !== 'phone' && t('check.clicker')}</span>
          <Button kind="quiet" aria-label={t('app.close')} onClick={close}>
            <kbd>{kind === 'phone' ? '✕' : 'Esc'}</kbd>
          </Button>
        </header>
      ) : (
        <Header tools={tools} link={back} linksToRun={backId === factsOf(sections.play).backId}>
          {row}
        </Header>
      )}
      {children}
    </dialog>
  );
}

/** The text of the way out. Null if the sections of the header are enough. */
function backIdOf({ back, route }: Whereabouts): string | null {
  const goal = back ?? sections.play;
  const isInHeader = Object.values(sections).some(({ screen }) => screen === goal.screen);
  // A table or a chart has no tabs that lead away from it.
  return isInHeader && route.screen !== 'table' && route.screen !== 'experiment' ? null : factsOf(goal).backId;
}

/** A clicker chooses like the arrow keys. If there is nothing to choose, it returns to the story. */
function takeKey(event: KeyboardEvent, cover: HTMLDialogElement, page: PageStore, main?: string): void {
  if (inEnglish(event).key === 's') presenting.begin(Date.now());
  const way = { PageDown: 1, PageUp: -1 }[event.key];
  if (way === undefined) return;
  if (main !== undefined) {
    // Otherwise a list with the focus would jump to another protocol.
    event.preventDefault();
    const { isOn } = presenting.get();
    const { scrollTop } = cover;
    // In a talk, such a button comes before the rest of its page.
    if (way < 0 || !isOn || !cover.querySelector('[data-next]')) cover.scrollTop += pageOf(cover, way);
    if (!isOn || cover.scrollTop !== scrollTop) return;
    if (way > 0) return cover.querySelector<HTMLElement>(main)?.click();
    if (returnToSlide(page)) return;
    // The speaker may have pressed once too often.
    restoreFinding(page);
    if (isFindingTold(page.getState())) cover.close();
    return;
  }
  const chosen = cover.querySelector<HTMLInputElement>(':focus:checked') ?? cover.querySelector('input:checked');
  const all = [...cover.querySelectorAll<HTMLInputElement>(`[name=${chosen?.name}]`)];
  const next = chosen && all.at((all.indexOf(chosen) + way) % all.length);
  if (next) event.preventDefault();
  else if (presenting.get().isOn) cover.close();
  next?.focus();
  next?.click();
}

/** How far a clicker scrolls: less than the screen above a footer, and so that a whole row comes first. */
function pageOf(cover: HTMLElement, way: number): number {
  const most = 0.8 * cover.clientHeight;
  const head = cover.querySelector('thead')?.clientHeight ?? 0;
  const rows = [...cover.querySelectorAll('li, tbody tr')].map((row) => way * (row.getBoundingClientRect().top - head));
  const near = rows.filter((distance) => distance > most / 2 && distance < most);
  return way * (near.length > 0 ? Math.max(...near) : most);
}
