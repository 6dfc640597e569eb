import type { Sentence } from '../kernel/sentence';

export interface Contest {
  readonly winner: string;
  readonly loser: string;
  /** The first row that differs decides. */
  readonly rows: readonly {
    readonly name: Sentence;
    readonly winner: string;
    readonly loser: string;
    readonly sign: '=' | '>' | '<';
    readonly decides: boolean;
  }[];
}

type Comparison = readonly [name: Sentence, winner: number, loser: number, text?: (value: number) => string];

export function contestRows(comparisons: readonly Comparison[]): Contest['rows'] {
  const decisive = comparisons.findIndex(([, a, b]) => a !== b);
  return comparisons.map(([name, a, b, text = String], i) => ({
    name,
    winner: text(a),
    loser: text(b),
    sign: a === b ? '=' : a > b ? '>' : '<',
    decides: i === decisive,
  }));
}
