import { type ComponentProps, type JSX, type ReactNode, useRef, useState } from 'react';
import { Button } from '../controls/button';
import { Menu } from '../controls/menu';
import './menus.css';

interface MenuButtonProps extends ComponentProps<typeof Button> {
  readonly menuName: string;
  /** `close` returns the focus to the button. */
  menu(close: () => void): ReactNode;
}

export function MenuButton({ menuName, menu, ...button }: MenuButtonProps): JSX.Element {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  // The browser closes a menu before the click on its button arrives.
  const wasOpen = useRef(false);
  const close = (): void => {
    // A dialog returns the focus to what had it, and the entry is gone by then.
    anchor?.focus();
    setAnchor(null);
  };
  return (
    <>
      <Button
        {...button}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        onPointerDown={() => {
          wasOpen.current = anchor !== null;
        }}
        onClick={({ currentTarget, detail }) =>
          setAnchor((detail > 0 ? wasOpen.current : anchor) ? null : currentTarget)
        }
      />
      {anchor !== null && (
        <Menu name={menuName} anchor={anchor} close={() => setAnchor(null)} coversRun>
          {menu(close)}
        </Menu>
      )}
    </>
  );
}
