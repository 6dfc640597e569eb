import type { PageStore } from '../contract';
import { presenting } from './presenting';

/** Ends a detour, and returns whether there was one. The talk forgets the detour once it shows its slide again. */
export function returnToSlide(page: PageStore): boolean {
  const { detour } = presenting.get();
  if (detour !== null) page.getState().navigate(detour.route);
  return detour !== null;
}
