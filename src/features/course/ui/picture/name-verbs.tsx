import { type CSSProperties, type JSX, useLayoutEffect, useRef, useState } from 'react';
import { shallow } from 'zustand/shallow';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { processOf } from '../../../../engine/kernel/world';
import { useCluster, usePlayer } from '../../../../state/player/use-player';
import { useForgetAct } from '../../../../ui/actions/menu/use-forget-act';
import { VerbBar } from '../../../../ui/actions/menu/verb-bar';
import { useStoryMeasures } from '../../../../ui/layout/use-story';
import { chosenProcess } from '../../../../ui/stage/use-card-button';

/** The verbs of the chosen process in a picture without cards. They point at its name. */
export function NameVerbs(): JSX.Element | null {
  const chosen = usePlayer(chosenProcess);
  useForgetAct();
  return chosen === null ? null : <PlacedVerbs key={chosen} id={chosen} />;
}

function PlacedVerbs({ id }: { readonly id: ProcessId }): JSX.Element {
  const world = useCluster();
  const process = processOf(world, id);
  // A phone's picture scrolls, so the names can be at its upper edge.
  const isAbove = useStoryMeasures().kind !== 'phone';
  const origin = useRef<HTMLDivElement>(null);
  const [style, setStyle] = useState<CSSProperties>({});
  useLayoutEffect(() => {
    const button = origin.current?.parentElement?.querySelector('.card[aria-pressed="true"]');
    const frame = origin.current?.getBoundingClientRect();
    if (!button || !frame) return;
    const name = button.getBoundingClientRect();
    // The names can take several lines, and the verbs must cover none of them.
    const names = button.closest('.stop-names')?.getBoundingClientRect() ?? name;
    const share = `${((100 * (name.left + name.width / 2 - frame.left)) / frame.width).toFixed(1)}%`;
    const placed = { left: share, top: Math.round((isAbove ? names.top : names.bottom) - frame.top), '--share': share };
    if (!shallow<CSSProperties>(placed, style)) setStyle(placed);
  });
  return (
    <div ref={origin} className="name-verbs">
      {process && <VerbBar process={process} world={world} style={style} isAbove={isAbove} />}
    </div>
  );
}
