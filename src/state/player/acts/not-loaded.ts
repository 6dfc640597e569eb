import type { JoinRefusal } from '../../../engine/contract/joining';

/** The answer of `addClient` if a download has failed. */
export const notLoaded: JoinRefusal = {
  ok: false,
  reason: { id: 'refused.clientNotLoaded', values: {} },
  offersCluster: false,
};
