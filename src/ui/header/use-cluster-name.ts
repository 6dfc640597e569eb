import { useMemo } from 'react';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import { oncePer } from '../../engine/kernel/once-per';
import type { Sentence } from '../../engine/kernel/sentence';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { conditionsOf, membersOf } from '../../engine/runs/cluster-name';
import { currentTrace, worldAtPlayhead } from '../../engine/runs/selectors';
import { usePlayer } from '../../state/player/use-player';

/** "5 servers, 1 observer", or else "Cluster". */
export function useMembers(): string {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const setup = usePlayer((state) => currentTrace(state).setup);
  return listOf(membersOf({ entry, setup }), t) || t('story.header.cluster');
}

/** "slow network, 10% loss" at the playhead. It is empty on the default network. */
export function useConditions(): string {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const isShipped = useIsShipped();
  // The selector runs in every frame.
  const textOf = useMemo(
    () => oncePer((world: AnyWorld) => listOf(conditionsOf(entry, world, isShipped), t)),
    [entry, isShipped, t],
  );
  return usePlayer((state) => textOf(worldAtPlayhead(state)));
}

/** "5 servers, slow network". */
export function useClusterName(): string {
  const t = useWords();
  return listOf([useMembers(), useConditions()].filter(Boolean), t);
}

export const useIsShipped = (): boolean => usePlayer(({ scenario }) => 'group' in scenario.parts.fields);

const listOf = (parts: readonly (Sentence | string)[], t: Translate): string =>
  parts
    .map((part) => (typeof part === 'string' ? part : t(part)))
    .reduce((first, second) => (first ? t('story.cluster.list', { first, second }) : second), '');
