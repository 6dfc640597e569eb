import type { Facts } from '../../kernel/protocol';
import type { Sentence } from '../../kernel/sentence';
import type { Diagnostic } from '../../scenario/problem';
import type { Operation, Position } from '../operation';

/** What a reader has made of a text. The `remarks` say how it has read it, and what it has left out. */
export interface Reading {
  readonly operations: readonly Operation[];
  readonly remarks: readonly Sentence[];
  readonly hasProse?: boolean;
}

/** A reader stops at its first problem, because what follows can depend on that line. */
export type Problem = Omit<Diagnostic, 'file'>;

export const isProblem = (result: object): result is Problem => 'found' in result;

export const remark = (id: string, values: Facts = {}): Sentence => ({ id, values });

export const problemAt = ({ line, column }: Position, found: string, id: string, values: Facts = {}): Problem => ({
  line,
  column,
  found,
  expected: { id, values },
});

export type PlacedOperation = Operation & { readonly position: Position };

/** An operation is known by its line. If a line has several, all operations are counted instead. */
export function numbered(operations: readonly PlacedOperation[]): readonly Operation[] {
  const hasOwnLines = new Set(operations.map(({ line }) => line)).size === operations.length;
  return operations.map(({ position, ...each }, i) => (hasOwnLines ? each : { ...each, line: i + 1, position }));
}
