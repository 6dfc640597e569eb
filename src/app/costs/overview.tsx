import type { Measured } from '../../engine/runs/counted-write';
import { costsTool } from '../../features/search/model/tools';
import type { Overview } from '../../ui/panels/panel';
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
