import type { Parts } from '../../../engine/scenario/parts';

export { groups } from './groups';

export const scenarios: Readonly<Record<string, Parts>> = import.meta.glob('./*.txt', {
  query: '?parts',
  import: 'default',
  eager: true,
});
