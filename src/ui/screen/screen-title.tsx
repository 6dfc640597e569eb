import type { ComponentProps, JSX } from 'react';

/** The heading of a screen. It takes the focus if the control that has led here is gone, so that a screen reader reads it. */
export const ScreenTitle = (props: ComponentProps<'h1'>): JSX.Element => (
  <h1 ref={takeLostFocus} tabIndex={-1} {...props} />
);

export function takeLostFocus(title: HTMLElement | null): void {
  // A page that has just loaded begins at its top.
  if (title === null || document.activeElement !== document.body || navigator.userActivation?.hasBeenActive === false)
    return;
  title.focus({ preventScroll: true });
  // Orca reads on from the caret, which would stay where the control was.
  getSelection()?.collapse(title, title.childNodes.length);
}
