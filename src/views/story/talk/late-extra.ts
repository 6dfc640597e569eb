import type { ComponentType } from 'react';
import { loadFirstTexts } from '../../../i18n/load-texts';
import { late } from '../../late/late';

/** A part that the first picture can do without. So a failed download shows no error. */
export const lateExtra = <Props extends object>(
  pick: (parts: typeof import('../menu/by-hand')) => ComponentType<Props>,
) =>
  late(
    async () => pick(await import('../menu/by-hand')),
    () => null,
    loadFirstTexts,
  );
