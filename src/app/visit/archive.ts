import type { Parts } from '../../engine/scenario/parts';
import type { Archive, Edition } from '../../engine/sharing/archive';

const lists = import.meta.glob<readonly Edition[]>('../../protocols/*/archive/scenarios.json', {
  import: 'default',
  eager: true,
});
const files = import.meta.glob<Parts>('../../protocols/*/archive/scenarios/*.txt', {
  query: '?parts',
  import: 'default',
  eager: true,
});

/** The earlier editions of all shipped scenarios. */
export const archive: Archive = {
  editions: Object.values(lists).flat(),
  texts: Object.fromEntries(Object.entries(files).map(([path, parts]) => [path.replace(/^.*\/|\.txt$/g, ''), parts])),
};
