import type { JSX } from 'react';
import { wasOnAir } from '../views/class/giving';
import { Talk } from '../views/class/talk';
import { type Talking, TalkingContext } from '../views/course/lesson-view';
import type { FrameProps } from '../views/late/framed';

const talking: Talking = { Talk, wasOnAir };

/** Lets a lesson be presented to a class, which the course does not know. */
export const TalkFrame = ({ children }: FrameProps): JSX.Element => (
  <TalkingContext value={talking}>{children}</TalkingContext>
);
