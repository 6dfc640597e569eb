import { type ComponentProps, type JSX, type ReactNode, useState } from 'react';
import { flushSync } from 'react-dom';
import { type LanguageTag, otherThan } from '../../engine/i18n/languages';
import { useWords } from '../../engine/i18n/use-words';
import { usePage, usePageStore } from '../../state/page/use-page';
import { Button, type ButtonKind } from '../controls/button';
import { Menu } from '../controls/menu';
import { turnLanguage, turnTheme } from '../hooks/preferences';

/** A button of the header, or an entry of its menu. */
export interface HeaderTool {
  /** Also its test id. */
  readonly id: string;
  readonly label: string;
  readonly kind?: ButtonKind;
  /** A button shows it in place of the label. */
  readonly icon?: JSX.Element;
  readonly attributes?: ComponentProps<'button'>;
  act(): void;
}

interface ToolsProps {
  readonly tools: readonly HeaderTool[];
}

export const ToolButtons = ({ tools }: ToolsProps): JSX.Element => (
  <div className="header-tools">
    {tools.map(({ id, label, kind = 'quiet', icon, attributes, act }) => (
      <Button
        // The button for the language changes its id, but must keep the focus.
        key={attributes?.lang ? 'language' : id}
        kind={kind}
        data-testid={id}
        title={icon && label}
        aria-label={icon && label}
        onClick={() => act()}
        {...attributes}
      >
        {icon ?? label}
      </Button>
    ))}
  </div>
);

export interface MenuParts {
  /** It stands before the tools, and the menu stays open while it is used. */
  readonly setting?: ReactNode;
  /** More buttons. Each closes the menu. */
  readonly buttons?: ReactNode;
}

export function ToolMenu({ tools, setting, buttons }: ToolsProps & MenuParts): JSX.Element {
  const t = useWords();
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const choose = (tool: HeaderTool): void => {
    // A dialog returns the focus to what had it, and the entry is gone by then.
    flushSync(() => setAnchor(null));
    anchor?.focus();
    tool.act();
  };
  return (
    <>
      <Button
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        data-testid="open-menu"
        onClick={({ currentTarget }) => setAnchor(anchor === null ? currentTarget : null)}
      >
        {t('story.menu')}
      </Button>
      {anchor !== null && (
        <Menu name={t('story.menu')} anchor={anchor} close={() => setAnchor(null)}>
          <section className="header-menu">
            {setting}
            {/* biome-ignore lint/a11y: the clicks of the buttons arrive here, also those by key */}
            <div onClickCapture={() => anchor.focus()} onClick={() => setAnchor(null)}>
              {buttons}
            </div>
            {tools.map((tool) => (
              <button
                key={tool.id}
                type="button"
                data-testid={tool.id}
                onClick={() => choose(tool)}
                {...tool.attributes}
              >
                {tool.label}
                {tool.attributes?.['aria-checked'] && <span aria-hidden="true">✓</span>}
              </button>
            ))}
          </section>
        </Menu>
      )}
    </>
  );
}

const ownNames: Readonly<Record<LanguageTag, string>> = { en: 'English', 'zh-CN': '中文' };

const themeIcon = (
  <svg viewBox="0 0 20 20" aria-hidden="true">
    <circle cx="10" cy="10" r="7.5" fill="none" stroke="currentcolor" strokeWidth="1.5" />
    <path d="M10 2.5a7.5 7.5 0 0 1 0 15z" />
  </svg>
);

export function usePreferenceTools(): readonly [language: HeaderTool, theme: HeaderTool] {
  const t = useWords();
  const page = usePageStore();
  const other = otherThan(usePage((state) => state.language));
  return [
    { id: `language-${other}`, label: ownNames[other], attributes: { lang: other }, act: () => turnLanguage(page) },
    { id: 'theme', label: t('story.theme'), icon: themeIcon, act: () => turnTheme(page) },
  ];
}
