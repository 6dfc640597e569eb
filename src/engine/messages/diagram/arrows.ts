import type { Translate } from '../../i18n/translator';
import { groupBy } from '../../kernel/group-by';
import type { Arrival } from '../exchange-types';
import type { ArrowRow, Flight, FlightEnd, LateRow, Track } from './rows';

/** A message as one row shows it after one step. */
export interface Arrow {
  readonly flight: Flight;
  readonly from: Track;
  readonly to: Track;
  readonly direction: number;
  readonly end: FlightEnd | null;
  /** It has its head or cross in this row. */
  readonly endsHere: boolean;
  /** `later` ends in a row below. */
  readonly fate: Arrival['fate'] | 'flying' | 'later';
}

/** By sender and receiver. It knows nothing of later steps. */
export function arrowsIn(row: ArrowRow | LateRow, step: number): readonly Arrow[] {
  const flights =
    row.type === 'late'
      ? row.flights.filter(({ end }) => end !== null && end.step <= step)
      : [...row.flights, ...row.former].filter(({ since, until }) => since <= step && step < until);
  return flights
    .sort((a, b) => a.from.index - b.from.index || a.to.index - b.to.index)
    .map((flight) => {
      const { from, to } = flight;
      const end = flight.end !== null && flight.end.step <= step ? flight.end : null;
      const endsHere = end?.row === row;
      const fate = end?.row && !endsHere ? 'later' : (end?.fate ?? 'flying');
      return { flight, from, to, direction: Math.sign(to.x - from.x), end, endsHere, fate };
    });
}

/** "S1, S2 to S4; S3 to S4, lost". */
export function routesText(arrows: readonly Arrow[], t: Translate): string {
  const routes = [...groupBy(arrows, ({ from, fate }) => `${from.index} ${fate}`).values()].map((group) => ({
    from: group[0].from.name,
    to: group.map(({ to }) => to.name),
    fate: group[0].fate,
  }));
  return [...groupBy(routes, ({ to, fate }) => `${to} ${fate}`).values()]
    .map((group) => t('exchange.route', { ...group[0], from: group.map(({ from }) => from) }))
    .join('; ');
}
