import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { EarlierBehaviour, EarlierBehaviours } from '../../engine/kernel/revision';

/** An earlier behaviour replaces some functions of a chart, so today's functions need not know it. */
export interface EarlierFunctions<Functions> extends EarlierBehaviour {
  /** `later` has the functions that replaced these. The result can call them. */
  readonly functions: (later: Functions) => Partial<Functions>;
}

type Machines<P extends ProtocolTypes> = ReturnType<EarlierBehaviours<P>['machinesWith']>;

/** `list` has the oldest behaviour first. `build` gets a function that puts the wanted ones into a table of functions. */
export function earlierOf<P extends ProtocolTypes, Functions>(
  list: readonly EarlierFunctions<Functions>[],
  build: (changed: <F extends Functions>(today: F) => F) => Machines<P>,
): EarlierBehaviours<P> {
  // A chart remembers its transitions, so each one is built only once.
  const built = new Map<string, Machines<P>>();
  return {
    list,
    machinesWith(ids) {
      const wanted = list.filter(({ id }) => ids.includes(id));
      const key = wanted.map(({ id }) => id).join(' ');
      const machines = built.get(key) ?? build((today) => wanted.reduceRight(replacedBy, today));
      built.set(key, machines);
      return machines;
    },
  };
}

const replacedBy = <Functions, F extends Functions>(later: F, { functions }: EarlierFunctions<Functions>): F => ({
  ...later,
  ...functions(later),
});
