import type { LogRow, Story } from '../../../engine/contract/story';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { worldAt } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';

/** A row in short: `snapshot 3@1 committed | x = 1@2 disk | hole`. */
export function logText({ snapshot, entries }: LogRow): string {
  const first = snapshot === null ? [] : [{ ...snapshot, command: `snapshot ${snapshot.length}` }];
  return [...first, ...entries]
    .map((entry) => {
      if (entry === null) return 'hole';
      const { command, label, where, committed } = entry;
      return `${command}@${label} ${committed ? (where === 'disk' ? 'committed' : `committed in ${where}`) : where}`;
    })
    .join(' | ');
}

/** Each look that the row at a position has during a run, in order. */
export function looksOf<P extends ProtocolTypes>(
  story: Story<P>,
  trace: Trace<P>,
  position: number,
): readonly string[] {
  const looks = Array.from({ length: trace.steps.length }, (_, step) => {
    const row = story.logs?.(worldAt(trace, step)).rows[position];
    return row === undefined ? 'no row' : logText(row);
  });
  return looks.filter((look, i) => look !== looks[i - 1]);
}
