import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { InFlight } from '../../../engine/kernel/agenda';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { Menu } from './menu';
import { type AnyAct, cutItems, messageItems } from './menu-items';
import { MenuSection } from './menu-rows';

interface SkyMenuProps {
  readonly title: string;
  /** Null for the sign at a cut. */
  readonly message: { readonly item: InFlight<ProtocolTypes>; readonly isHeld: boolean } | null;
  readonly anchor: Element;
  perform(act: AnyAct): void;
  close(): void;
}

/** The menu of a message, or of the sign at a cut. */
export function SkyMenu({ title, message, anchor, perform, close }: SkyMenuProps): JSX.Element {
  const t = useWords();
  const items = message === null ? cutItems : messageItems(message.item, message.isHeld);
  return (
    <Menu name={message === null ? t('menu.healAll') : t('menu.of', { what: title })} {...{ anchor, close }}>
      <MenuSection {...{ title, items, perform }} />
    </Menu>
  );
}
