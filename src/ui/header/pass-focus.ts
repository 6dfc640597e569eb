/** The test id of the control that had the keyboard focus in the header that React is replacing. */
let focused: string | undefined;

/** A ref. Each screen has a header of its own, which takes over the focus from the one before. */
export function passFocus(row: HTMLElement): () => void {
  if (focused !== undefined && document.activeElement === document.body) {
    // The title of the run takes the place of "Back to the run".
    const heir = row.querySelector<HTMLElement>(`[data-testid="${focused}"]`) ?? row.querySelector('.run-title');
    heir?.focus({ preventScroll: true });
  }
  return () => {
    const id = row.querySelector<HTMLElement>(':is(a, .protocol-tabs > *, .header-logo, .header-more):focus-visible')
      ?.dataset.testid;
    if (id === undefined) return;
    focused = id;
    queueMicrotask(() => {
      focused = undefined;
    });
  };
}
