import type { JSX, ReactNode } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { Section } from '../../state/page/routes';
import { MenuButton } from './menu-button';
import { SectionLink } from './sections';
import type { HeaderTool } from './tools';

interface MoreMenuProps {
  readonly tools: readonly HeaderTool[];
  readonly sections: readonly Section[];
  readonly preferences: readonly HeaderTool[];
  /** More buttons. Each closes the menu. */
  readonly children?: ReactNode;
}

/** Everything for which the row of the header has no room. */
export function MoreMenu(props: MoreMenuProps): JSX.Element {
  const name = useWords()('story.header.more');
  return (
    <MenuButton
      kind="quiet"
      className="header-more has-arrow"
      data-testid="open-menu"
      menuName={name}
      menu={(close) => <Entries {...props} close={close} />}
    >
      {name}
    </MenuButton>
  );
}

function Entries({ tools, sections, preferences, children, close }: MoreMenuProps & { close(): void }): JSX.Element {
  const entry = ({ id, label, attributes, act }: HeaderTool): JSX.Element => (
    <button key={id} type="button" data-testid={id} onClick={() => act()} {...attributes}>
      {label}
      {attributes?.['aria-checked'] && <span aria-hidden="true">✓</span>}
    </button>
  );
  return (
    // biome-ignore lint/a11y: the clicks of the entries arrive here, also those by key
    <section className="header-menu more-menu" onClick={close}>
      {tools.map(entry)}
      {children}
      {sections.map((section) => (
        <SectionLink key={section} section={section} />
      ))}
      {preferences.map(entry)}
    </section>
  );
}
