import type { Model } from '../contract/model';
import type { ProtocolTypes } from '../kernel/protocol';
import type { World } from '../kernel/world';

/** The id of the text that says why the checker cannot explore the cluster of a run. Null if it can. */
export const whyRefused = (model: Model, { setup, processes }: World<ProtocolTypes>): string | null =>
  processes.some(({ disk }) => disk.voters) ? 'check.ownVoters' : (model.refuses?.(setup) ?? null);
