import type { Exchange, ExchangeStep, Mark } from './exchange-types';

/** Where the picture of a range begins. An empty range shows what has led to it, and none begins amid the arrivals of a broadcast. */
export function firstStepOf({ steps }: Exchange, from: number, to: number): number {
  if (from > to) return Math.max(0, steps.slice(0, from).findLastIndex(isOpening));
  const send = steps[from - 1]?.arrivals[0]?.send;
  const goesOn = send?.folded === null && steps[from]?.arrivals[0]?.send === send;
  return goesOn ? send.step : from;
}

const openingKinds: readonly Mark['kind'][] = ['request', 'fault', 'repair', 'timeout'];

const isOpening = ({ marks }: ExchangeStep): boolean =>
  marks.some(({ kind, isRepeated }) => !isRepeated && openingKinds.includes(kind));
