import { type ComponentProps, type JSX, use, useEffect } from 'react';
import type { Question } from '../engine/contract/describe';
import { Presenter } from '../features/present/ui/presenter';
import { Answer } from '../features/search/ui/answer';
import { Inspector } from '../features/workbench/ui/inspector/inspector';
import { WhyPanel } from '../features/workbench/ui/why/why-panel';
import { usePair } from '../state/page/use-page';
import { usePlayer, usePlayerStore } from '../state/player/use-player';
import { ExplainerContext } from '../ui/caption/explainer-context';
import { lateData } from '../ui/late/late';
import { partsOf, type ToolParts } from './protocol-parts';

const lateParts = lateData(partsOf);
const useParts = (): ToolParts => use(lateParts(usePlayer((state) => state.entry.protocol.id)));

/** The inspector with the panels of the current protocol. */
export function ProtocolInspector(): JSX.Element {
  const { panels, tools } = useParts();
  return <Inspector panels={panels} tools={tools} />;
}

/** "Why?" with the questions of the current protocol. */
export function ProtocolWhy(): JSX.Element {
  return (
    <ExplainerContext value={useParts().explainer ?? null}>
      <WhyPanel />
    </ExplainerContext>
  );
}

/** The answer to a question about the story of a run. */
export function ProtocolAnswer({ asked }: { readonly asked: Question }): JSX.Element | null {
  const { explainer } = useParts();
  return explainer === undefined ? null : <Answer asked={asked} explainer={explainer} />;
}

/** The presentation. The notes of the speaker have the answers of all protocols that the audience sees. */
export function ProtocolPresenter(props: ComponentProps<typeof Presenter>): JSX.Element {
  const player = usePlayerStore();
  const protocol = usePlayer(({ entry }) => entry.protocol.id);
  const runs = usePair((pair) => pair?.runs);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a run can change its protocol
  useEffect(() => {
    // Without the answers, the notes still say what comes next.
    for (const run of runs ?? [player]) partsOf(run.getState().entry.protocol.id).catch(() => undefined);
  }, [player, protocol, runs]);
  return <Presenter {...props} />;
}
