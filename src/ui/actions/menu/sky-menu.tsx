import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { InFlight } from '../../../engine/kernel/agenda';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { Menu } from '../../controls/menu';
import { MessageFields } from '../../panels/message-fields';
import { type AnyAct, cutItems, messageItems } from './menu-items';
import { MenuRows, MenuSection } from './menu-rows';
import './sky-menu.css';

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
  if (message === null)
    return (
      <Menu name={t('menu.healAll')} anchor={anchor} close={close}>
        <MenuSection title={title} items={cutItems} perform={perform} />
      </Menu>
    );
  const { item, isHeld } = message;
  return (
    <Menu name={t('menu.of', { what: title })} anchor={anchor} close={close} isAbove>
      <section className="acts-message">
        <h2>{title}</h2>
        {item.parcel.type === 'message' && <MessageFields message={item.parcel.message} />}
        <MenuRows items={messageItems(item, isHeld)} perform={perform} />
      </section>
    </Menu>
  );
}
