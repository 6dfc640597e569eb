import { type CSSProperties, type JSX, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Act } from '../../../engine/kernel/act';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Done } from '../../../state/player/contract';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { returnsFocus } from '../../controls/return-focus';
import type { Measures } from '../../layout/measures';
import type { Row } from '../../stage/row';

interface Deeds {
  /** Carries out an act or a command, if possible. The name is for the offer, and the default is the command. */
  perform(deed: Act<ProtocolTypes> | readonly Act<ProtocolTypes>[] | string, name?: string): boolean;
  /** For a moment after an act, a button that undoes it. Then null. */
  readonly offer: JSX.Element | null;
  /** Whether another act has followed while the offer stood. */
  readonly isOutdated: boolean;
}

/** `leave` runs when the user has not taken the offer. */
export function useDeeds(leave?: () => void): Deeds {
  const words = useWords();
  const player = usePlayerStore();
  const newest = usePlayer((state) => state.undoable.at(-1) ?? null);
  const [done, setDone] = useState<{ readonly name: string | undefined; readonly change: Done | null } | null>(null);
  const isOutdated = usePlayer(
    ({ undoable }) => done !== null && undoable.slice(0, -1).some((each) => each === done.change),
  );
  const label = words('story.verb.undo', { what: done?.name ?? done?.change?.what ?? '' });
  return {
    isOutdated,
    perform: (deed, name) => {
      const { act, command } = player.getState();
      const isDone = typeof deed === 'string' ? command(deed) : act(deed);
      if (isDone) setDone({ name, change: player.getState().undoable.at(-1) ?? null });
      return isDone;
    },
    offer:
      done === null || done.change !== newest ? null : (
        <button
          ref={returnsFocus}
          type="button"
          className="verbs-verb verbs-undo"
          aria-label={label}
          data-short={words('story.verb.undo.short')}
          onClick={() => player.getState().undo()}
          onAnimationEnd={() => {
            setDone(null);
            leave?.();
          }}
        >
          {label}
        </button>
      ),
  };
}

const barHeight = 38;
/** In Play, the variables stand above the bar, and must stay in a low window. */
const variablesHeight = 64;

/** A projector, a phone and a laptop with the band have no room below the cards. There, the bar covers the messages, if they show. */
export const isBarAbove = ({ hasVerbsBelow, kind, card, sky, isHandheld }: Measures): boolean =>
  !hasVerbsBelow && (kind !== 'phone' || isHandheld === true || card.top - sky.top >= barHeight);

/** The picture of a protocol can begin higher than a row of cards. */
export function barTop(measures: Measures, row?: Row): number {
  const { top, memory, disk } = measures.card;
  if (!isBarAbove(measures)) return (row?.bottom ?? top + memory + disk) + 14;
  const aboveCards = (row?.top ?? top) - 10 - barHeight;
  if (measures.isHandheld) return Math.max(variablesHeight, aboveCards);
  return measures.kind === 'phone' ? aboveCards : Math.min(top - 26 - barHeight, aboveCards);
}

/** The bar grows to both sides of this place, but stays on the page. */
export const barAt = (x: number, y: number, { margin, width }: Measures): CSSProperties =>
  ({
    '--x': x,
    '--y': y,
    '--room': width - 2 * margin,
    '--share': `${((x - margin) / (width - 2 * margin)) * 100}%`,
  }) as CSSProperties;
