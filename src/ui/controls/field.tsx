import type { ComponentProps, JSX, ReactNode } from 'react';

interface FieldProps extends ComponentProps<'label'> {
  readonly label: ReactNode;
  /** The label stands before the control, and not above it. */
  readonly isInline?: boolean;
}

/** Gives one control its label. */
export const Field = ({ label, isInline, className = '', children, ...rest }: FieldProps): JSX.Element => (
  // biome-ignore lint/a11y/noLabelWithoutControl: the child is the control
  <label className={`labelled ${className}`} data-inline={isInline || undefined} {...rest}>
    <span>{label}</span>
    {children}
  </label>
);

export const Input = ({ className = '', ...rest }: ComponentProps<'input'>): JSX.Element => (
  <input className={`field ${className}`} {...rest} />
);

export const TextArea = ({ className = '', ...rest }: ComponentProps<'textarea'>): JSX.Element => (
  <textarea className={`field ${className}`} {...rest} />
);

/** A checkbox or a radio button. Its children are its label. */
export const Check = ({ children, ...rest }: ComponentProps<'input'>): JSX.Element => (
  <label>
    <input type="checkbox" {...rest} />
    {children}
  </label>
);

/** For a field that takes commands or names, which the browser must not correct. */
export const verbatim = { autoComplete: 'off', autoCapitalize: 'off', spellCheck: false } as const;
