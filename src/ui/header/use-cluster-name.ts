import { useMemo } from 'react';
import { foundId } from '../../engine/findings/found-id';
import type { Said, Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import { oncePer } from '../../engine/kernel/once-per';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { conditionsOf, membersOf, variantOf } from '../../engine/runs/cluster-name';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import { clusterShown } from '../../state/player/cluster-shown';
import { usePlayer } from '../../state/player/use-player';

/** "5 servers, 1 observer", or else "Cluster". */
function useMembers(): string {
  const t = useWords();
  return listOf(membersOf(usePlayer(clusterShown)), t) || t('story.header.cluster');
}

/** "asking only C". It is empty if the protocol has no variants. */
export function useVariant(): string {
  const t = useWords();
  const variant = variantOf(usePlayer(clusterShown));
  return variant === null ? '' : t(variant);
}

/** "slow network, 10% loss" at the playhead. It is empty with the default network and settings. */
export function useConditions(): string {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const isPrepared = useIsPrepared();
  // The selector runs in every frame.
  const textOf = useMemo(
    () => oncePer((world: AnyWorld) => listOf(conditionsOf(entry, world, isPrepared), t)),
    [entry, isPrepared, t],
  );
  return usePlayer((state) => textOf(worldAtPlayhead(state)));
}

/** "3 participants, asking only C, slow network". */
export function useClusterName(hasConditions = true): string {
  const t = useWords();
  const [members, variant, conditions] = [useMembers(), useVariant(), useConditions()];
  return listOf([members, variant, hasConditions ? conditions : ''].filter(Boolean), t);
}

/** Whether the run is shipped, or the checker has found it. Then the user has not chosen its times and settings. */
export const useIsPrepared = (): boolean =>
  usePlayer(({ scenario }) => 'group' in scenario.parts.fields || scenario.id.startsWith(foundId));

const listOf = (parts: readonly (Said | string)[], t: Translate): string =>
  parts
    .map((part) => (typeof part === 'string' ? part : t(part)))
    .reduce((first, second) => (first ? t('story.cluster.list', { first, second }) : second), '');
