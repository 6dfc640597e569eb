import type { Measured } from '../../runs/counted-write';
import { costsTool } from '../../search/tools';
import type { Overview } from '../../views/inspector/panel';
import { Costs } from './costs';

/** The costs of a write in every protocol that says how to count them. None if there is no such protocol. */
export const costsOverviews = (measured: readonly Measured[]): readonly Overview[] =>
  measured.length === 0
    ? []
    : [
        {
          ...costsTool(measured.map(({ entry }) => entry)),
          component: () => <Costs measured={measured} />,
        },
      ];
