import { useEffect } from 'react';
import type { Translate } from '../../engine/i18n/translator';
import { bindKeys } from '../keys/key-scopes';

/** The most characters of a field that has no `data-limit`. */
const usualLimits = { line: 10_000, text: 100_000 };

/**
 * Every text field refuses a paste that would make it too long, and names its limit. Do not use `maxLength`, which silently cuts the
 * paste. A field can show the refusal itself: it gets an `invalid` event, and the text is its `validationMessage`.
 */
export function useFieldLimits(t: Translate): void {
  useEffect(() => {
    const check = (event: InputEvent): void => {
      const { target: field } = event;
      if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
      const most = Number(field.dataset.limit ?? usualLimits[field instanceof HTMLInputElement ? 'line' : 'text']);
      const added = (event.data ?? event.dataTransfer?.getData('text/plain') ?? '').length;
      const count = field.value.length - ((field.selectionEnd ?? 0) - (field.selectionStart ?? 0)) + added;
      if (added === 0 || count <= most) return;
      event.preventDefault();
      refuse(field, t('app.tooLong', { count, most }));
    };
    document.addEventListener('beforeinput', check);
    return () => document.removeEventListener('beforeinput', check);
  }, [t]);
}

/** The old text is still there. So the field is valid again as soon as the user does something else. */
function refuse(field: HTMLInputElement | HTMLTextAreaElement, message: string): void {
  const before = field.validity.customError ? field.validationMessage : '';
  const listening = new AbortController();
  const forget = (): void => {
    field.setCustomValidity(before);
    listening.abort();
    unbind();
  };
  const unbind = bindKeys('gesture', () => {
    forget();
    return false;
  });
  for (const type of ['pointerdown', 'beforeinput', 'focusout'])
    window.addEventListener(type, forget, { capture: true, signal: listening.signal });
  field.setCustomValidity(message);
  field.reportValidity();
}
