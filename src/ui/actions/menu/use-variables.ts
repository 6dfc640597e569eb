import { createContext, use, useCallback } from 'react';
import type { Variables } from '../../../engine/contract/algorithm';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Process } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { usePlayer } from '../../../state/player/use-player';
import { useLoaded } from '../../late/use-loaded';
import { partLoader, runHasPart } from '../../panels/part-loader';

/** For an open question that the user answers by acting. During the other questions, no card can be chosen. */
export const HidesVariables = createContext(false);

/** The variables of a card. Null if it has none, and until they have loaded. */
export function useVariables(process: Process<ProtocolTypes>, { setup }: AnyWorld): Variables | null {
  const entry = usePlayer((state) => state.entry);
  const language = usePlayer((state) => state.language);
  const load = useCallback(() => partLoader.load('algorithms', entry.protocol.id, language), [entry, language]);
  const { data } = useLoaded(use(HidesVariables) || !runHasPart('algorithms', entry) ? null : load);
  const variables = data?.algorithms[entry.protocol.id]?.cardVariables?.(process, setup) ?? {};
  return Object.keys(variables).length > 0 ? variables : null;
}
