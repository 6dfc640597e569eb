import type { Translate } from '../../engine/i18n/translator';
import { sidesOf } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { changedLinks } from './changed-links';

/** The sides of a partition in words, each cut within a side, and the links and disks that differ from the setup. Empty without any. */
export function describeCuts(world: AnyWorld, words: Translate): string {
  const names = world.setup.processes.map(({ name }) => name);
  const sideOf = sidesOf(world, 1);
  const sides = [...new Set(sideOf)].map((side) => names.filter((_, i) => sideOf[i] === side).join(' '));
  const split = sides.length > 1 ? [words('story.stage.sides', { sides: sides.join(' / ') })] : [];
  const links = names.flatMap((from, i) => {
    const to = names.filter((_, j) => sideOf[i] === sideOf[j] && world.links[i]?.[j]?.cut);
    return to.length > 0 ? words('story.stage.cutLink', { from, to }) : [];
  });
  const nameAt = (position: number | null): string => (position === null ? 'all' : (names[position] ?? ''));
  const changed = changedLinks(world, words).map(({ from, to, label }) =>
    words('story.stage.changedLink', { from: nameAt(from), to: nameAt(to), label }),
  );
  const disks = world.processes.flatMap(({ disk: { slowness: factor } }, i) =>
    factor === 1 ? [] : words('story.act.slowDisk', { name: nameAt(i), factor, kind: factor > 1 ? 'slow' : 'fast' }),
  );
  return [...split, ...links, ...changed, ...disks].join(' ');
}
