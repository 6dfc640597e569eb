import type { ComponentType } from 'react';
import type { Instant } from '../../engine/kernel/ids';
import type { AnyTrace } from '../../engine/runs/any-trace';
import type { ScaledRing } from '../../engine/story/rings';
import type { Measures } from '../layout/measures';
import type { LanesProps } from '../views/time/past-time';
import type { TimeLayout } from '../views/time/time-layout';
import type { CardsProps } from './cards';
import type { Row, Seat } from './row';

/** A picture that a protocol draws instead of the row of cards. Messages still fly between the boxes of its row. */
export interface Scenery {
  rowOf(seats: readonly Seat[], measures: Measures): Row;
  /** The content of an SVG picture. */
  readonly Picture: ComponentType<PictureProps>;
  /** Moves the lanes, to make room for what it adds. */
  spaced(layout: TimeLayout, processes: readonly { readonly kind: string }[]): TimeLayout;
  /** What it adds to the lanes of the time line. */
  readonly Lanes: ComponentType<LanesProps>;
  /** Buttons for the dialogs of the protocol. Only a page with one run shows them. */
  readonly Tools: ComponentType;
  /** Its style sheet as a text, for exported pictures. */
  loadStyles(): Promise<string>;
}

export interface PictureProps extends Pick<CardsProps, 'world' | 'row' | 'places' | 'sizes' | 'measures'> {
  readonly trace: AnyTrace;
  readonly rings: readonly (ScaledRing | null)[];
  /** Makes the card of the process at this position a button. A printed picture has its instant instead. */
  readonly card?: (position: number) => object;
  readonly now?: Instant;
}

/** The sceneries that have loaded, by the story of their protocol. */
export const sceneries = new Map<object, Scenery>();

export const sceneryOf = ({ entry }: { readonly entry: { readonly story: object } }): Scenery | undefined =>
  sceneries.get(entry.story);
