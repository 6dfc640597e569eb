import { type JSX, useEffect, useState } from 'react';

interface LiveTextProps {
  readonly text: string;
  readonly lang?: string | undefined;
}

/** A hidden text that a screen reader speaks when it appears, and whenever it changes. */
export function LiveText({ text, lang }: LiveTextProps): JSX.Element {
  const [shown, show] = useState('');
  // Screen readers read only what changes after the element has appeared.
  useEffect(() => show(text), [text]);
  return (
    <span className="visually-hidden" lang={lang} aria-live="polite" aria-atomic>
      {shown}
    </span>
  );
}
