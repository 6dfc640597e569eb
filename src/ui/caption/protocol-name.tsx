import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { currentTrace } from '../../engine/runs/selectors';
import { type Named, protocolNameIn } from '../../engine/story/protocol-name';
import { type RunHeading, withoutRepeats } from '../../engine/story/run-heading';
import { usePlayer } from '../../state/player/use-player';

/** The protocol, its variant and the title of the run. */
export function useRunHeading(): RunHeading {
  const title = usePlayer((state) => state.title);
  const isShipped = usePlayer(({ scenario }) => 'group' in scenario.parts.fields);
  const heading = { ...useProtocolName(), title };
  // The question of a shipped run may mention a protocol in passing.
  return isShipped && !title.startsWith(heading.name) ? heading : withoutRepeats(heading);
}

/** The name of the protocol. Both commit protocols also name their variant. */
export function ProtocolName({ heading }: { readonly heading?: RunHeading | undefined }): JSX.Element {
  const own = useProtocolName();
  const { name, variant } = heading ?? own;
  return (
    <>
      {name}
      {variant === '' ? null : <small>{variant}</small>}
    </>
  );
}

export function useProtocolName(): Named {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const trace = usePlayer(currentTrace);
  return protocolNameIn(entry, trace, t);
}
