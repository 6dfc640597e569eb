import { useMemo } from 'react';
import type { ProcessFigure } from '../../../../engine/contract/describe';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { processOf } from '../../../../engine/kernel/world';
import type { AnyWorld } from '../../../../engine/runs/any-trace';
import { usePlayer } from '../../../../state/player/use-player';

/** What the portrait says about a process. Null if there is no such process or world. */
export function useFigure(id: ProcessId | null | undefined, world: AnyWorld | null): ProcessFigure | null {
  const portrait = usePlayer((state) => state.entry.portrait);
  return useMemo(() => {
    const process = id == null || world === null ? undefined : processOf(world, id);
    return process === undefined || world === null ? null : portrait.process(process, world);
  }, [portrait, id, world]);
}
