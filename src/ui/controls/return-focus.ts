/** The card that has the focus only because a control has gone. */
let heir: Element | null = null;

/** The user has not gone to this card, so the space bar must still play. */
export const hasInheritedFocus = (card: Element): boolean => card === heir;

/**
 * A ref for a control of the stage. If the control disappears under the keyboard, the focus goes to `opener`. Without that, it goes to
 * the card that was chosen when the control appeared, or to the first one.
 */
export function returnsFocus(control: Element | null, opener?: Element): () => void {
  const stage = (opener ?? control)?.closest('.story');
  const cards = (): SVGElement[] => [...(stage?.querySelectorAll<SVGElement>('.card') ?? [])];
  const name = cards().find((each) => each.getAttribute('aria-pressed') === 'true')?.dataset.process;
  return () => {
    if (!control?.contains(document.querySelector(':focus-visible'))) return;
    // React removes the control after this.
    queueMicrotask(() => {
      if (document.activeElement !== document.body) return;
      if (opener instanceof HTMLElement && opener.isConnected) return opener.focus();
      // An act can replace the view whose names stand for the cards.
      const card = cards().find((each) => each.dataset.process === name) ?? cards()[0];
      heir = card ?? null;
      card?.addEventListener('blur', () => (heir = null), { once: true });
      card?.focus({ preventScroll: true });
    });
  };
}
