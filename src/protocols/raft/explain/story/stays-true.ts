import type { ProcessId } from '../../../../engine/kernel/ids';
import { processOf, type World } from '../../../../engine/kernel/world';
import type { Raft } from '../../model/state';
import { contextOf, stateOf } from '../cluster';
import { overviewOf } from './overview';

// How long news stays true, if no later event says that it is over.

type Condition = (world: World<Raft>) => boolean;

export const whileLeads =
  (id: ProcessId): Condition =>
  (world) =>
    overviewOf(world).leader?.id === id;

export const whileIn =
  (state: ReturnType<typeof stateOf>, id: ProcessId): Condition =>
  (world) =>
    stateOf(processOf(world, id)) === state;

export const whileCampaigns =
  (id: ProcessId, term: number): Condition =>
  (world) =>
    whileIn('candidate', id)(world) && contextOf(processOf(world, id))?.stable.term === term;
