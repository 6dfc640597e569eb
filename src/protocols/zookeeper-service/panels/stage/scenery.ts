import type { Scenery } from '../../../../ui/stage/scenery';
import { ClientLanes } from './client-lanes';
import { rowOf, spaced } from './layout';
import { Picture } from './picture';
import { Tools } from './tools';
import './scenery.css';

/** The clients stand around one box. It holds the tree, and the servers are small, because a client sees them as one. */
export const scenery: Scenery = {
  rowOf,
  spaced,
  Picture,
  Lanes: ClientLanes,
  Tools,
  loadStyles: async () => (await import('./scenery.css?raw')).default,
};
