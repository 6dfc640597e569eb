import { type JSX, type KeyboardEvent, type ReactNode, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { goalOf } from './menu-keys';
import { placeMenu } from './menu-place';
import { returnsFocus } from './return-focus';
import { hasPopovers, showMenu } from './show-menu';
import './menu.css';

interface MenuProps {
  readonly name: string;
  /** The menu opens near this element, if possible below it. On a phone, it is a sheet at the bottom. */
  readonly anchor: Element;
  /** It opens above the element instead, if it has room there. */
  readonly isAbove?: boolean;
  /** It leads away from the run, so it need not keep that in sight. */
  readonly coversRun?: boolean;
  readonly children: ReactNode;
  close(): void;
}

/** Escape or a click elsewhere closes it. */
export function Menu({ name, anchor, isAbove = false, coversRun = false, children, close }: MenuProps): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  // A new run can move the button of such a menu, but the entries must stay under the pointer.
  const [firstPlace] = useState(() => (coversRun ? anchor.getBoundingClientRect() : null));
  const onClose = useEffectEvent(close);
  useLayoutEffect(() => {
    if (box.current === null) return;
    const leave = showMenu(box.current, onClose);
    // The entries may still be loading.
    (box.current.querySelector<HTMLElement>(entries) ?? box.current).focus();
    return leave;
  }, []);
  useLayoutEffect(() => returnsFocus(box.current, anchor), [anchor]);
  // The run can go on, which changes the height, or removes what has the focus.
  useLayoutEffect(() => {
    const menu = box.current;
    if (menu === null) return;
    if (document.activeElement === document.body) menu.focus();
    const clear = coversRun ? [] : [...(anchor.closest('.story') ?? document).querySelectorAll(keptClear)];
    const { left, top } = placeMenu(menu.getBoundingClientRect(), {
      window: { width: window.innerWidth, height: window.innerHeight },
      anchor: firstPlace ?? anchor.getBoundingClientRect(),
      clear: clear.map((element) => element.getBoundingClientRect()),
      prefersAbove: isAbove,
    });
    menu.style.setProperty('--left', `${left}px`);
    menu.style.setProperty('--top', `${top}px`);
  });
  const menu = (
    <div
      ref={box}
      className="acts"
      role="dialog"
      aria-label={name}
      tabIndex={-1}
      onKeyDown={moveFocus}
      data-testid="menu"
    >
      {children}
    </div>
  );
  // Only a popover escapes from an element that is moved by a transform.
  return hasPopovers() ? menu : createPortal(menu, anchor.closest('.story') ?? document.body);
}

const entries = 'button, a';

/** A menu acts on the run, so the run must stay in sight. */
const keptClear = '.card, .verbs, .story-claim, .story-reason';

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.key === ' ' || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement) return;
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>(entries)];
  const present = buttons.findIndex((button) => button.matches(':focus'));
  const texts = buttons.map(({ textContent }) => textContent ?? '');
  const goal = goalOf(event.key, present, texts);
  if (goal === null) return;
  event.preventDefault();
  buttons[goal]?.focus();
}
