import { type JSX, useEffect, useState } from 'react';

/** A hidden text that a screen reader speaks when it appears, and whenever it changes. */
export function LiveText({ text }: { readonly text: string }): JSX.Element {
  const [shown, show] = useState('');
  // Screen readers read only what changes after the element has appeared.
  useEffect(() => show(text), [text]);
  return (
    <span className="visually-hidden" aria-live="polite" aria-atomic>
      {shown}
    </span>
  );
}
