import type { Overview, ProtocolPanel } from '../../../ui/panels/panel';
import { panels as ofAgreement } from '../../zookeeper/panels';
import { toolOf } from '../explain/search-hints';
import { ConsistencyDialog } from './consistency/consistency-dialog';
import { ShowConsole } from './console/show-console';
import { RecipePanel } from './inspector/recipe-panel';
import { clientPanel, withoutClients } from './inspector/service-panel';
import { TreeDialog } from './inspector/tree-dialog';
import { needingClients, needingZooKeeper } from './service-run';
import { ZooCfgDialog } from './zoo-cfg/zoo-cfg-dialog';

const tool = (name: string, component: NonNullable<Overview['component']>): Overview => ({
  ...toolOf(name),
  component,
});

export const overview = null;
export const panels: readonly ProtocolPanel[] = [
  ...ofAgreement.map(withoutClients),
  clientPanel('recipe', RecipePanel),
];
export const tools: readonly Overview[] = [
  tool('console', needingZooKeeper('console', ShowConsole)),
  tool('consistency', needingClients('consistency', ConsistencyDialog)),
  tool('tree', needingZooKeeper('tree', TreeDialog)),
  tool('zoo-cfg', ZooCfgDialog),
];
