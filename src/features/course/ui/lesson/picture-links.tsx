import type { JSX } from 'react';
import { SkipLink } from '../../../../ui/controls/skip-link';

/** All stops share one picture, which follows the last of them. Tab alone would get there only with the last stop open. */
export const ToPicture = (): JSX.Element => (
  <SkipLink textId="course.lesson.toPicture" to={['[aria-current] + .lesson-slot', '.lesson-side .skip-link']} />
);

/** Returns to where the reader has left the text. */
export const ToText = (): JSX.Element => (
  <SkipLink
    textId="course.lesson.toText"
    to={['[data-stop][aria-current] > .skip-link', '[data-stop][aria-current]']}
  />
);
