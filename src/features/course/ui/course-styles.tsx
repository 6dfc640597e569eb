import type { JSX } from 'react';
import address from './sheets.css?url';

/** An imported style sheet would join that of the first picture. React waits for this one. */
export const CourseStyles = (): JSX.Element => <link rel="stylesheet" href={address} precedence="course" />;
