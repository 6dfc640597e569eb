import type { ComponentProps, JSX } from 'react';
import { type LanguageTag, otherThan } from '../../engine/i18n/languages';
import { useWords } from '../../engine/i18n/use-words';
import { usePage, usePageStore } from '../../state/page/use-page';
import { Button, type ButtonKind } from '../controls/button';
import { turnLanguage, turnTheme } from '../hooks/preferences';

/** A button of the header, or an entry of its menu. */
export interface HeaderTool {
  /** Also its test id. */
  readonly id: string;
  readonly label: string;
  readonly kind?: ButtonKind;
  /** It is in the menu even if the header has room for it. */
  readonly isInMenu?: boolean;
  readonly attributes?: ComponentProps<'button'>;
  act(): void;
}

interface ToolsProps {
  readonly tools: readonly HeaderTool[];
}

export const ToolButtons = ({ tools }: ToolsProps): JSX.Element => (
  <div className="header-tools">
    {tools.map(({ id, label, kind = 'quiet', attributes, act }) => (
      <Button
        // The button for the language changes its id, but must keep the focus.
        key={attributes?.lang ? 'language' : id}
        kind={kind}
        data-testid={id}
        onClick={() => act()}
        {...attributes}
      >
        {label}
      </Button>
    ))}
  </div>
);

const ownNames: Readonly<Record<LanguageTag, string>> = { en: 'English', 'zh-CN': '中文' };

export function usePreferenceTools(): readonly [language: HeaderTool, theme: HeaderTool] {
  const t = useWords();
  const page = usePageStore();
  const other = otherThan(usePage((state) => state.language));
  return [
    { id: `language-${other}`, label: ownNames[other], attributes: { lang: other }, act: () => turnLanguage(page) },
    { id: 'theme', label: t('story.theme'), act: () => turnTheme(page) },
  ];
}
