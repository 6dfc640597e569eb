import type { ComponentProps, JSX } from 'react';

/** `primary` is filled, and is the usual next step. `plain` has a frame. `quiet` is only its text. */
export type ButtonKind = 'primary' | 'plain' | 'quiet';

interface ButtonProps extends ComponentProps<'button'> {
  readonly kind?: ButtonKind;
}

export const Button = ({ kind, className, ...rest }: ButtonProps): JSX.Element => (
  <button type="button" className={buttonClass(kind, className)} {...rest} />
);

/** Makes a link or the label of a file input look like a button. */
export const buttonClass = (kind: ButtonKind = 'plain', more = ''): string =>
  `${kind === 'plain' ? 'button' : `button ${kind}`} ${more}`.trim();
