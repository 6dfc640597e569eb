import type { StartBoard } from '../../engine/contract/start-board';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { Setup } from '../../engine/kernel/world';

/** The board for code that knows no protocol. */
export const boardOf = <P extends ProtocolTypes>(board: StartBoard<P>): StartBoard => board as unknown as StartBoard;

export const namesOf = <P extends ProtocolTypes>(
  { processes }: Setup<P>,
  isMember: (process: Setup<P>['processes'][number]) => boolean,
): readonly string[] => processes.filter(isMember).map(({ name }) => name);

/** The highest whole number up to `most`, or 0. A mistake in one field must not spread to the defaults of the others. */
export const highestOf = (values: readonly unknown[], most: number): number =>
  values
    .map(Number)
    .reduce((highest, value) => (Number.isInteger(value) && value <= most ? Math.max(highest, value) : highest), 0);

/** A field stays empty if it has its default, so that it follows later changes of the logs. */
export const unlessDefault = (value: number, usual: number): string => (value === usual ? '' : String(value));
