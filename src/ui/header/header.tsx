import type { JSX, ReactNode } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { factsOf } from '../../state/page/routes';
import { useOpenDialog, usePage } from '../../state/page/use-page';
import { NoticeLine, useIsNoticed } from '../caption/notice-line';
import { useMeasures } from '../layout/measures';
import { Logo } from './logo';
import { Sections } from './sections';
import { type HeaderTool, type MenuParts, ToolButtons, ToolMenu, usePreferenceTools } from './tools';
import './header.css';

interface HeaderProps {
  /** What the section has in the second row, such as its tabs. Without it, there is only one row. */
  readonly children?: ReactNode;
  /** Buttons at the end of the last row. A phone has them in its menu. */
  readonly tools?: readonly HeaderTool[];
  /** A link in the free part of the first row, such as the way back. A notice takes its place. */
  readonly link?: ReactNode;
  /** It replaces the logo on a phone. */
  readonly phoneTitle?: ReactNode;
  readonly phoneMenu?: MenuParts;
  /** The screen has a place of its own for notices. */
  readonly hidesNotices?: boolean;
  /** It lies in the room that the layout of a run leaves free. Otherwise its first row sticks to a page that scrolls. */
  readonly isAboveRun?: boolean;
}

/** The header of every screen: the five sections, the search, the language and the theme. */
export function Header(props: HeaderProps): JSX.Element {
  const { children, tools = [], link, phoneTitle, phoneMenu, hidesNotices, isAboveRun } = props;
  const t = useWords();
  const openDialog = useOpenDialog();
  const section = usePage(({ where }) => factsOf(where.route).section);
  const isPhone = useMeasures(false).kind === 'phone';
  const isNoticed = useIsNoticed() && !hidesNotices;
  const preferences = usePreferenceTools();
  const buttons = isPhone ? null : <ToolButtons tools={tools} />;
  return (
    <header className={isAboveRun ? 'header is-above-run' : 'header'}>
      <div className="header-main">
        {(isPhone && (phoneTitle || link)) || <Logo />}
        <Sections present={section} />
        <div className="header-free">{isNoticed ? <NoticeLine /> : !isPhone && link}</div>
        {!children && buttons}
        <button
          type="button"
          className="header-search"
          aria-keyshortcuts="/"
          data-testid="open-picker"
          onClick={() => openDialog('picker')}
        >
          {t('story.find')}
          <span aria-hidden="true" />
        </button>
        {isPhone ? <ToolMenu tools={[...tools, ...preferences]} {...phoneMenu} /> : <ToolButtons tools={preferences} />}
      </div>
      {children && (
        <div className="header-section">
          {children}
          {buttons}
        </div>
      )}
    </header>
  );
}
