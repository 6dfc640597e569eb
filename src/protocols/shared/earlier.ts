import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { EarlierBehaviour, EarlierBehaviours } from '../../engine/kernel/revision';
import type { Guard } from './machine/implementations';

/** An earlier behaviour replaces some actions or guards of a machine, so today's need not know it. */
export interface EarlierImplementations<Actions, Data> extends EarlierBehaviour {
  /** `later` has the functions that replaced these. The result can call them. */
  readonly actions?: (later: Actions) => Partial<Actions>;
  readonly guards?: Guards<Data>;
}

type Guards<Data> = Readonly<Record<string, Guard<Data>>>;
type Machines<P extends ProtocolTypes> = ReturnType<EarlierBehaviours<P>['machinesWith']>;

/** `list` has the oldest behaviour first. `provide` gets the actions and guards of the wanted ones, for XState's `provide`. */
export function earlierOf<P extends ProtocolTypes, Actions, Data>(
  list: readonly EarlierImplementations<NoInfer<Actions>, Data>[],
  today: Actions,
  provide: (actions: Actions, guards: Guards<Data>) => Machines<P>,
): EarlierBehaviours<P> {
  const machinesOf = (wanted: typeof list): Machines<P> =>
    provide(
      wanted.reduceRight(replacedBy, today),
      Object.fromEntries(wanted.toReversed().flatMap(({ guards = {} }) => Object.entries(guards))),
    );
  // A machine remembers its transitions, so each one is built only once.
  const built = new Map<string, Machines<P>>();
  return {
    list,
    machinesWith(ids) {
      const wanted = list.filter(({ id }) => ids.includes(id));
      const key = wanted.map(({ id }) => id).join(' ');
      const machines = built.get(key) ?? machinesOf(wanted);
      built.set(key, machines);
      return machines;
    },
  };
}

const replacedBy = <Actions, Data>(later: Actions, { actions }: EarlierImplementations<Actions, Data>): Actions => ({
  ...later,
  ...actions?.(later),
});
