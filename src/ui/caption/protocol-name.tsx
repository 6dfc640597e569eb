import type { JSX } from 'react';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import type { ProtocolEntry } from '../../engine/kernel/entry';
import type { AnyTrace } from '../../engine/runs/any-trace';
import { currentTrace } from '../../engine/runs/selectors';
import { usePlayer } from '../../state/player/use-player';
import { type RunHeading, withoutRepeats } from './run-heading';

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

interface Named {
  readonly name: string;
  readonly variant: string;
}

export function useProtocolName(): Named {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const trace = usePlayer(currentTrace);
  return protocolNameIn(entry, trace, t);
}

export function protocolNameIn({ portrait, protocol }: ProtocolEntry, { setup }: AnyTrace, t: Translate): Named {
  const variant = portrait.variant(setup);
  return {
    name: t(variant?.name ?? `${portrait.catalogue}.name.${protocol.id}`),
    variant: variant === null ? '' : t(variant),
  };
}
