import { useEffect } from 'react';
import type { Inquiry } from '../../../engine/findings/inquiry';
import { firstCluster } from '../../../engine/runs/before-joins';
import type { ScenarioSource } from '../../../engine/runs/registry';
import { currentState } from '../../../state/page/current-run';
import { factsOf } from '../../../state/page/routes';
import { usePageStore } from '../../../state/page/use-page';
import type { PlayerState } from '../../../state/player/contract';

/** The protocol that the checker has shown last, and the run in which the user asked. */
let last: {
  readonly scenario: ScenarioSource;
  readonly protocol: string;
  readonly variant: number | undefined;
} | null = null;

/** The protocol with which a view of the checker opens: that of the view before it, or else that of the run. */
export const chosenProtocol = (state: PlayerState): string =>
  last?.scenario === state.scenario ? last.protocol : firstCluster(state).entry.protocol.id;

/** Adds the variant that the user has chosen for the question before. */
export const withChosenVariant = (inquiry: Inquiry): Inquiry =>
  last?.protocol === inquiry.protocol && last.variant !== undefined
    ? { ...inquiry, variant: last.variant, isOwn: false }
    : inquiry;

export function keepProtocol({ scenario }: PlayerState, protocol: string, variant?: number): void {
  last = { scenario, protocol, variant };
}

/** Keeps the protocol of this view for the next one, and for the way back from a run that it opens. */
export function useKeptProtocol(protocol: string | null = null, variant?: number): void {
  const page = usePageStore();
  useEffect(() => {
    const { scenario } = currentState(page);
    if (protocol !== null) keepProtocol(currentState(page), protocol, variant);
    return () => {
      // The user has left Check. The next visit is about the current run again.
      if (factsOf(page.getState().where.route).section !== 'check' && currentState(page).scenario === scenario)
        last = null;
    };
  }, [page, protocol, variant]);
}
