import { type JSX, type MouseEvent, type ReactNode, useEffect, useRef } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { usePage } from '../../state/page/use-page';
import { Button } from './button';
import { showModal } from './show-modal';
import './dialog.css';

interface DialogProps {
  readonly id: string;
  readonly title: string;
  readonly children: ReactNode;
  readonly footer?: ReactNode;
  /** For a dialog that is not part of the page's whereabouts. */
  onClose?(): void;
}

/** A native dialog: it keeps the focus inside, closes with Escape, and returns the focus. */
export function Dialog({ id, title, children, footer, onClose }: DialogProps): JSX.Element {
  const t = useWords();
  const element = useRef<HTMLDialogElement>(null);
  const closeDialog = usePage((page) => page.closeDialog);
  useEffect(() => {
    const leave = showModal(element.current);
    // By default the browser focuses the button that closes the dialog. A space would press it, and the page would get the next keys.
    if (element.current?.querySelector('[autofocus]') === null) element.current.focus();
    return leave;
  }, []);
  const close = (): void => element.current?.close();
  // The backdrop belongs to the dialog. So a click on the backdrop has the dialog itself as its target.
  // It must not lose what the user has typed into a form.
  const closeOnBackdrop = ({ target }: MouseEvent<HTMLDialogElement>): void => {
    if (target === element.current && element.current.querySelector('form') === null) close();
  };
  return (
    <dialog
      ref={element}
      className="modal"
      tabIndex={-1}
      data-testid={`dialog-${id}`}
      aria-labelledby={`${id}-title`}
      onClose={onClose ?? closeDialog}
      onClick={closeOnBackdrop}
      onKeyDown={({ key, target }) => key === 'Enter' && target === element.current && submit(element.current)}
    >
      <header className="field-row">
        <h2 className="is-wide" id={`${id}-title`}>
          {title}
        </h2>
        <Button kind="quiet" onClick={close} aria-label={t('app.close')}>
          ✕
        </Button>
      </header>
      <div className="modal-body">{children}</div>
      {footer === undefined ? null : <footer className="field-row">{footer}</footer>}
    </dialog>
  );
}

/** At first no field has the focus, but Enter accepts what the form proposes. */
const submit = (dialog: HTMLDialogElement): void => dialog.querySelector<HTMLElement>('[type="submit"]')?.click();
