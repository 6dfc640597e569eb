import type { ComponentProps, JSX } from 'react';

interface NoticeProps extends ComponentProps<'div'> {
  readonly tone?: 'info' | 'warning' | 'error';
}

/** A remark in a box: a text, or a paragraph followed by buttons. Screen readers announce an error at once. */
export const Notice = ({ tone = 'info', className = '', ...rest }: NoticeProps): JSX.Element => (
  <div className={`notice ${className}`} data-tone={tone} role={tone === 'error' ? 'alert' : undefined} {...rest} />
);
