import type { PlacedTwig } from './layout';

export interface TreeMove {
  readonly type: 'choose' | 'open' | 'close';
  readonly twig: PlacedTwig;
}

/** What a key does in an ARIA tree. Null if it does nothing. */
export function treeMove(twigs: readonly PlacedTwig[], twig: PlacedTwig, key: string): TreeMove | null {
  const index = twigs.indexOf(twig);
  const choose = (other: PlacedTwig | null | undefined): TreeMove => ({ type: 'choose', twig: other ?? twig });
  const isOpen = twig.children.length > 0;
  switch (key) {
    case 'ArrowDown':
      return choose(twigs[index + 1]);
    case 'ArrowUp':
      return choose(twigs[index - 1]);
    case 'Home':
      return choose(twigs[0]);
    case 'End':
      return choose(twigs.at(-1));
    case 'ArrowRight':
      return isOpen ? choose(twigs[index + 1]) : pressOn(twig);
    case 'ArrowLeft':
      return isOpen ? { type: 'close', twig } : choose(twig.parent);
    case 'Enter':
      return pressOn(twig);
    default:
      return null;
  }
}

export const pressOn = (twig: PlacedTwig): TreeMove => ({
  type: twig.hidden > 0 && twig.children.length === 0 ? 'open' : 'choose',
  twig,
});
