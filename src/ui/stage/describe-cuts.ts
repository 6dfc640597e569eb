import type { Translate } from '../../engine/i18n/translator';
import { sidesOf } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';

/** The sides of a partition in words, and then each cut within a side. Empty if the network is whole. */
export function describeCuts(world: AnyWorld, words: Translate): string {
  const names = world.setup.processes.map(({ name }) => name);
  const sideOf = sidesOf(world, 1);
  const sides = [...new Set(sideOf)].map((side) => names.filter((_, i) => sideOf[i] === side).join(' '));
  const split = sides.length > 1 ? [words('story.stage.sides', { sides: sides.join(' / ') })] : [];
  const links = names.flatMap((from, i) => {
    const to = names.filter((_, j) => sideOf[i] === sideOf[j] && world.links[i]?.[j]?.cut);
    return to.length > 0 ? words('story.stage.cutLink', { from, to }) : [];
  });
  return [...split, ...links].join(' ');
}
