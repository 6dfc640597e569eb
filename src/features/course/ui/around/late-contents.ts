import type { ComponentProps } from 'react';
import { type LatePart, late } from '../../../../ui/late/late';
import type { Contents as Loaded } from './contents';

/** The contents, in place of a page that does not exist. They need the scheduler of reviews, which a lesson does not. */
export const Contents: LatePart<ComponentProps<typeof Loaded>> = late(
  async () => (await import('./contents')).Contents,
);
