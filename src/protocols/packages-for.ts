import type { ProtocolPackage } from './package';
import { packages } from './packages';

/** The front matter of a scenario, or anything else that names a `protocol`. */
export type Naming = Readonly<Record<string, unknown>>;

/** The packages for these setups, in the order of the course. An unknown protocol needs all: the error lists them. */
export function packagesFor(setups: readonly Naming[]): readonly ProtocolPackage[] {
  const needed = new Set(setups.flatMap(packagesOf));
  // A package adds to the texts of the one that it builds on.
  const bases = new Set([...needed].map(({ catalogue }) => catalogue));
  return packages.filter((each) => needed.has(each) || bases.has(each.name));
}

function packagesOf(setup: Naming): readonly ProtocolPackage[] {
  const named = setup.protocol ?? packages[0].protocols[0];
  const owner = packages.find(({ protocols }) => protocols.some((name) => name === named));
  if (owner === undefined) return packages;
  return [
    owner,
    ...packages.filter(({ replaces }) => replaces && replaces.protocol === named && replaces.ifKey in setup),
  ];
}
