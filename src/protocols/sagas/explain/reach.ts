import { withReach } from '../../shared/reach';
import { shopModels } from '../check';
import { orderMachines, protocols, serviceMachines } from '../model/protocol';
import { readExpectation, statesOf } from './dialect';

export const models = Object.values(protocols).map(({ id }) =>
  withReach(shopModels[id], {
    readExpectation,
    ofCluster: [],
    ofProcess: [...new Set([orderMachines[id], serviceMachines[id]].flatMap(statesOf)), 'available', 'frozen', 'calls'],
    // Only a fault cancels an order that can be paid.
    needs: () => ({ bounds: { crashes: 1, restarts: 1 } }),
  }),
);
