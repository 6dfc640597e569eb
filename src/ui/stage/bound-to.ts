import { select } from 'd3-selection';

/** A ref that makes a value the datum of the element that React draws for it. D3 reads it when it moves that element. */
export const boundTo =
  <Datum>(datum: Datum) =>
  (element: SVGElement | null): void => {
    if (element !== null) select(element).datum(datum);
  };
