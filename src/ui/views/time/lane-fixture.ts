import type { Cell, Place } from '../../../engine/contract/story';
import { instant, processId } from '../../../engine/kernel/ids';
import { vectorOf } from '../../../engine/kernel/vector';
import type { Lane } from '../../../engine/story/telling';
import { plainPlace } from '../../../protocols/shared/story';

/** The lane of a process that looks like this from these instants on. */
export const laneOf = (...spans: readonly (readonly [number, Partial<Place>])[]): Lane => ({
  id: processId(1),
  spans: vectorOf(spans.map(([at, place]) => ({ at: instant(at), place: { ...plainPlace, ...place } }))),
});

export const votesFor = (label: string, final: boolean): Partial<Place> => ({
  ...{ role: 'looking', era: 'vacant' },
  stance: [{ form: 'vote', label, era: 'vacant', final, wave: '' }],
});

export const leadsWith = (...cells: readonly Partial<Cell>[]): Partial<Place> => ({
  ...{ role: 'leads', era: 1 },
  cells: cells.map((cell) => ({ slot: 0, label: '1.1', era: 1, where: 'disk', committed: false, ...cell })),
});
