import type { ProtocolEntry } from '../../../engine/contract/entry';
import { oncePer } from '../../../engine/kernel/once-per';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { currentTrace } from '../../../engine/runs/selectors';
import type { PlayerState } from '../../../state/player/contract';
import type { LeastHeight } from '../../layout/parts';

const rowHeight = 32;

const logCount = oncePer(({ story }: ProtocolEntry) =>
  oncePer((world: AnyWorld) => story.logs?.(world).rows.length ?? 0),
);

/** The head takes one more row. */
export const heightOfRows = (count: number): LeastHeight => ({ units: (count + 1) * rowHeight });

/** A row for each log at the end of the run. */
export const logsHeight = (state: PlayerState): LeastHeight =>
  heightOfRows(logCount(state.entry)(currentTrace(state).head.world));
