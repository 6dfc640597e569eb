import { packages } from '../protocols/packages';
import { type Naming, packagesFor } from '../protocols/packages-for';

/** The protocols to load for these scenarios and setups. `homes` names the package of each scenario. */
export function protocolsOf(
  openings: readonly (string | Naming)[],
  homes: ReadonlyMap<string, string>,
): readonly string[] {
  const needed = openings.flatMap((each) =>
    typeof each === 'string' ? packages.filter(({ name }) => name === homes.get(each)) : packagesFor([each]),
  );
  return [...new Set(needed)].flatMap(({ protocols }) => protocols);
}
