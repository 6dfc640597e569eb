/** The parts of a state's configuration that are merged. */
interface Mergeable {
  readonly on?: Readonly<Record<string, unknown>>;
  readonly states?: Readonly<Record<string, object>>;
}

/**
 * The configuration of a machine or a state, with more transitions. Of those for one event, the new ones come first.
 * `provide` cannot do this, because it only replaces actions and guards.
 */
export function extended<Config extends object>(base: object, additions: Config): Config {
  const old: Mergeable = base;
  const { on = {}, states = {} }: Mergeable = additions;
  const transitions = Object.entries(on).map(([event, own]) => [event, [own, old.on?.[event] ?? []].flat()]);
  const inner = Object.entries(states).map(([name, own]) => [name, extended(old.states?.[name] ?? {}, own)]);
  return {
    ...old,
    ...additions,
    on: { ...old.on, ...Object.fromEntries(transitions) },
    ...(old.states && { states: { ...old.states, ...Object.fromEntries(inner) } }),
  };
}
