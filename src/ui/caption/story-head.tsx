import type { JSX } from 'react';
import { type LanguageTag, otherThan } from '../../engine/i18n/languages';
import { useWords } from '../../engine/i18n/use-words';
import { factsOf, type Section, sections } from '../../state/page/routes';
import { presenting } from '../../state/page/talk/presenting';
import { useOpenDialog, usePage, usePageStore } from '../../state/page/use-page';
import { usePlayer } from '../../state/player/use-player';
import { turnLanguage, turnTheme } from '../preferences';
import { useStoryMeasures, useToldRun } from '../use-story';
import { usePresentChapter } from './chapters';
import { Chevron } from './chevron';
import { NoticeLine, useIsNoticed } from './notice-line';
import { useProtocolName } from './protocol-name';
import { Sections } from './sections';
import './story-head.css';

/** The head of every page. A run adds the ways to present and inspect it. A projector shows no head. */
export function StoryHead({ section = 'play' }: { readonly section?: Section }): JSX.Element | null {
  const { kind } = useStoryMeasures();
  const t = useWords();
  const page = usePageStore();
  const isWorkbench = usePage((state) => state.isWorkbench);
  const isStudy = usePage(({ where }) => factsOf(where.route).frame === 'study');
  const isRun = section === 'play';
  const isPhone = kind === 'phone';
  // The study mode and the Workbench of a laptop have their own places for that.
  const isNoticed = useIsNoticed() && (isRun ? isPhone || !isWorkbench : !isStudy);
  if (kind === 'projector') return null;
  const find = (
    <button
      type="button"
      className={isPhone ? 'story-ask' : undefined}
      aria-keyshortcuts="/"
      data-testid="open-picker"
      onClick={() => page.getState().openDialog('picker')}
    >
      {t('story.find')}
    </button>
  );
  if (isPhone && isRun)
    return (
      <header className="story-head">
        {isNoticed ? <NoticeLine /> : <PhoneTitles />}
        {find}
        <Sections present={section} />
      </header>
    );
  return (
    <header className={isRun ? 'story-head' : 'story-head is-sticky'}>
      <HeadStart section={section} />
      {isNoticed ? <NoticeLine /> : isRun ? <RunTitle /> : <span className="story-title" />}
      {!isPhone && find}
      {isRun ? <ShowToOthers /> : section === 'course' && <ShareButton />}
      <LanguageButton />
      {isPhone ? find : <ThemeButton />}
      {isRun && (
        <button
          type="button"
          role="switch"
          aria-checked={isWorkbench}
          data-testid="workbench"
          onClick={() => page.getState().setWorkbench(!isWorkbench)}
        >
          {t('story.workbench')}
          <svg className="story-switch" viewBox="0 0 38 21" aria-hidden="true">
            <rect x="1" y="1" width="36" height="19" rx="9.5" />
            <circle cx="10.5" cy="10.5" r="6.5" />
          </svg>
        </button>
      )}
    </header>
  );
}

export const HeadStart = ({ section }: { readonly section: Section }): JSX.Element => (
  <>
    <strong className="story-home">
      <Logo />
      Ensemble
    </strong>
    <Sections present={section} />
  </>
);

/** Until the user has chosen or changed a run, this says what else there is. Only a phone then needs the title here. */
function RunTitle(): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const isPhone = useStoryMeasures().kind === 'phone';
  const title = usePlayer((state) => (isPhone ? state.title : undefined));
  const isFirst = usePlayer(
    ({ scenario, undoable }) => scenario.parts.fields.entrance === '1' && undoable.length === 0,
  );
  return isFirst ? (
    <button
      type="button"
      className="story-title"
      data-testid="open-protocols"
      onClick={() => page.getState().navigate(sections.course)}
    >
      {t('story.protocols')} <Chevron />
    </button>
  ) : (
    <span className="story-title" title={title}>
      {title}
    </span>
  );
}

function ThemeButton(): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  return (
    <button
      type="button"
      aria-label={t('story.theme')}
      title={t('story.theme')}
      data-testid="theme"
      onClick={() => turnTheme(page)}
    >
      <svg className="story-theme" viewBox="0 0 20 20" aria-hidden="true">
        <circle cx="10" cy="10" r="7.5" fill="none" stroke="currentcolor" strokeWidth="1.8" />
        <path d="M10 2.5a7.5 7.5 0 0 1 0 15z" />
      </svg>
    </button>
  );
}

function ShareButton(): JSX.Element {
  const openDialog = useOpenDialog();
  return (
    <button type="button" data-testid="open-share" onClick={() => openDialog('share')}>
      {useWords()('story.share')}
    </button>
  );
}

export function ShowToOthers(): JSX.Element {
  const t = useWords();
  const openDialog = useOpenDialog();
  const isEditing = usePage(({ editing }) => editing !== null);
  return (
    <>
      {isEditing && (
        <button type="button" data-testid="add-to-lecture" onClick={() => openDialog('lecture')}>
          <strong>{t('story.addToLecture')}</strong>
        </button>
      )}
      <button type="button" aria-keyshortcuts="e" data-testid="open-export" onClick={() => openDialog('export')}>
        {t('story.export')}
      </button>
      <ShareButton />
      <button type="button" data-testid="present" onClick={() => presenting.begin(Date.now())}>
        {t('story.present')}
      </button>
    </>
  );
}

function PhoneTitles(): JSX.Element {
  const t = useWords();
  const { name, variant } = useProtocolName();
  const chapter = useToldRun().chapters[usePresentChapter()]?.title;
  return (
    <>
      <strong className="story-name">
        <span>
          <span>{name}</span>
          {chapter ? <em>{t(chapter)}</em> : null}
        </span>
        <small>{variant}</small>
      </strong>
      <RunTitle />
    </>
  );
}

export const Logo = (): JSX.Element => (
  <svg className="story-mark" viewBox="0 0 18 18" aria-hidden="true">
    <circle fill="var(--e2)" cx="9" cy="3.4" r="3.4" />
    <circle cx="2.9" cy="8.6" r="2.6" />
    <circle cx="15.1" cy="8.6" r="2.6" />
    <circle cx="5.4" cy="15.2" r="2.6" />
    <circle cx="12.6" cy="15.2" r="2.6" />
  </svg>
);

export function LanguageButton(): JSX.Element {
  const page = usePageStore();
  const other = otherThan(usePage((state) => state.language));
  return (
    <button type="button" lang={other} data-testid={`language-${other}`} onClick={() => turnLanguage(page)}>
      {ownNames[other]}
    </button>
  );
}
const ownNames: Readonly<Record<LanguageTag, string>> = { en: 'English', 'zh-CN': '中文' };
