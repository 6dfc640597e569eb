import type { JSX, ReactNode } from 'react';
import { type LanguageTag, otherThan } from '../../../i18n/languages';
import { useWords } from '../../../i18n/use-words';
import { sceneAt } from '../../../player/told-run';
import { usePlayer, usePlayerStore } from '../../../player/use-player';
import { chooseLanguage } from '../../header/choose-language';
import { useStoryMeasures, useToldRun } from '../use-story';
import { chapterAt } from './chapters';
import { NoticeLine, useIsNoticed } from './notice-line';
import { useProtocolName } from './protocol-name';
import './story-head.css';

/**
 * The run, the search, the language, the theme and the Workbench, which adds its tools. A projector shows none of them.
 */
export function StoryHead({ tools = null }: { readonly tools?: ReactNode }): JSX.Element | null {
  const { kind } = useStoryMeasures();
  if (kind === 'projector') return null;
  return kind === 'phone' ? <PhoneHead /> : <LaptopHead tools={tools} />;
}

function LaptopHead({ tools }: { readonly tools: ReactNode }): JSX.Element {
  const t = useWords();
  const isWorkbench = usePlayer((state) => state.isWorkbench);
  const player = usePlayerStore();
  const title = usePlayer((state) => state.title);
  const isNoticed = useIsNoticed();
  const find = (): void => player.getState().openDialog('picker');
  return (
    <header className="story-head">
      <button type="button" className="story-home" title={t('story.find')} onClick={find}>
        <Logo />
        <strong className="story-name">Ensemble</strong>
      </button>
      {isNoticed && tools === null ? <NoticeLine /> : <span className="story-title">{title}</span>}
      {tools}
      <button type="button" aria-keyshortcuts="/" data-testid="open-picker" onClick={find}>
        {t('story.find')} <kbd>/</kbd>
      </button>
      <LanguageButton />
      <ThemeButton />
      <button
        type="button"
        role="switch"
        aria-checked={isWorkbench}
        data-testid="workbench"
        onClick={() => player.getState().setWorkbench(!isWorkbench)}
      >
        {t('story.workbench')}
        <svg className="story-switch" viewBox="0 0 38 21" aria-hidden="true">
          <rect x="1" y="1" width="36" height="19" rx="9.5" />
          <circle cx="10.5" cy="10.5" r="6.5" />
        </svg>
      </button>
    </header>
  );
}

function PhoneHead(): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const run = useToldRun();
  const { name, variant } = useProtocolName();
  const present = usePlayer((state) => chapterAt(run.chapters, sceneAt(run, state.step)));
  const chapter = run.chapters[present]?.title ?? null;
  const title = usePlayer((state) => state.title);
  const isNoticed = useIsNoticed();
  return (
    <header className="story-head">
      {isNoticed ? (
        <NoticeLine />
      ) : (
        <>
          <strong className="story-name">
            <span>
              <span>{name}</span>
              {chapter === null ? null : <em>{t(chapter)}</em>}
            </span>
            <small>{variant}</small>
          </strong>
          <span className="story-title">{title}</span>
        </>
      )}
      <button
        type="button"
        className="story-ask"
        data-testid="open-picker"
        onClick={() => player.getState().openDialog('picker')}
      >
        {t('story.find')}
      </button>
    </header>
  );
}

export const Logo = (): JSX.Element => (
  <svg className="story-mark" viewBox="0 0 18 18" aria-hidden="true">
    <circle className="story-mark-leader" cx="9" cy="3.4" r="3.4" />
    <circle cx="2.9" cy="8.6" r="2.6" />
    <circle cx="15.1" cy="8.6" r="2.6" />
    <circle cx="5.4" cy="15.2" r="2.6" />
    <circle cx="12.6" cy="15.2" r="2.6" />
  </svg>
);

function LanguageButton(): JSX.Element {
  const player = usePlayerStore();
  const other = otherThan(usePlayer((state) => state.language));
  return (
    <button type="button" lang={other} data-testid={`language-${other}`} onClick={() => chooseLanguage(player, other)}>
      {ownNames[other]}
    </button>
  );
}
const ownNames: Readonly<Record<LanguageTag, string>> = { en: 'English', 'zh-CN': '中文' };

function ThemeButton(): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  // The root has the theme that the user sees, also if the system chose it.
  const turn = (): void =>
    player.getState().setTheme(document.documentElement.dataset.theme === 'dark' ? 'light' : 'dark');
  return (
    <button type="button" aria-label={t('story.theme')} title={t('story.theme')} data-testid="theme" onClick={turn}>
      <svg className="story-theme" viewBox="0 0 20 20" aria-hidden="true">
        <circle cx="10" cy="10" r="7.5" />
        <path d="M10 2.5a7.5 7.5 0 0 1 0 15z" />
      </svg>
    </button>
  );
}
