import type { JSX } from 'react';
import type { FrameProps } from '../../../ui/late/framed';
import address from './class.css?url';

/** An imported style sheet would join that of the first picture. React waits for this one. */
export const ClassStyles = ({ children }: FrameProps): JSX.Element => (
  <>
    <link rel="stylesheet" href={address} precedence="class" />
    {children}
  </>
);
