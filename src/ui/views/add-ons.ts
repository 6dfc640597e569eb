import { type ComponentType, createContext, use } from 'react';
import type { ProtocolEntry } from '../../engine/contract/entry';
import { usePlayer } from '../../state/player/use-player';
import type { LanesProps } from './time/past-time';
import type { TimeLayout } from './time/time-layout';

/** What a package adds to the screen of a run. It loads with the run, so it must not import the dialogs. */
export interface AddOns {
  /** Buttons that open its dialogs. They stand above the console, and on a phone in the menu. */
  readonly Tools: ComponentType;
  /** What it draws on the lanes of the time line. */
  readonly Lanes: ComponentType<LanesProps>;
  /** Moves the lanes, to make room for that. */
  spaced(layout: TimeLayout, processes: readonly { readonly kind: string }[]): TimeLayout;
}

export const AddOnsContext = createContext<(entry: ProtocolEntry) => AddOns | undefined>(() => undefined);

/** The add-ons for the run of this player. */
export const useAddOns = (): AddOns | undefined => use(AddOnsContext)(usePlayer(({ entry }) => entry));
