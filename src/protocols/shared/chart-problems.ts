/** The functions that a chart can name. */
export interface Functions {
  readonly actions: object;
  readonly guards: object;
}

type Fields = Readonly<Record<string, unknown>>;

/** What the bridge implements. XState accepts more, such as `invoke`, `after`, `onDone`, or the `type` of a final or parallel state. */
const stateFields: readonly string[] = ['id', 'meta', 'initial', 'entry', 'exit', 'always', 'on', 'states'];
const transitionFields: readonly string[] = ['guard', 'target', 'actions', 'reenter'];

/** Everything in a definition that the bridge would ignore, or find wrong only when a run gets there. XState checks the targets. */
export const chartProblems = (definition: object, functions: Functions): readonly string[] =>
  stateProblems(definition as Fields, [], functions);

function stateProblems(state: Fields, path: readonly string[], functions: Functions): readonly string[] {
  const { initial, entry, exit, always, on = {}, states = {} } = state;
  const transitions = [always, ...Object.values(on as Fields)]
    .flatMap(listOf)
    .map((each): Fields => (typeof each === 'string' ? { target: each } : (each as Fields)));
  const unsupported = [
    ...Object.keys(state).filter((field) => !stateFields.includes(field)),
    ...transitions.flatMap(Object.keys).filter((field) => !transitionFields.includes(field)),
    ...(typeof initial === 'object' ? ['an initial transition'] : []),
    ...(transitions.some(({ target }) => Array.isArray(target)) ? ['a list of targets'] : []),
    ...(path.length === 0 && transitions.some(({ reenter }) => reenter) ? ['reenter'] : []),
    ...Object.keys(on as Fields).filter((event) => event.startsWith('xstate.')),
  ];
  const own = [
    ...unsupported.map((feature) => `${feature} is not supported`),
    ...nameProblems(
      'action',
      [entry, exit, ...transitions.map(({ actions }) => actions)].flatMap(listOf),
      functions.actions,
    ),
    ...nameProblems(
      'guard',
      transitions.flatMap(({ guard }) => (guard === undefined ? [] : [guard])),
      functions.guards,
    ),
  ];
  return [
    ...own.map((problem) => `${path.join('.') || 'root'}: ${problem}`),
    ...Object.entries(states as Fields).flatMap(([key, child]) =>
      stateProblems(child as Fields, [...path, key], functions),
    ),
  ];
}

const listOf = (oneOrMore: unknown): readonly unknown[] => (oneOrMore === undefined ? [] : [oneOrMore].flat());

function nameProblems(kind: 'action' | 'guard', names: readonly unknown[], known: object): readonly string[] {
  return names.flatMap((name) => {
    if (typeof name !== 'string') return `an inline ${kind} is not supported`;
    return Object.hasOwn(known, name) ? [] : `there is no ${kind} ${name}`;
  });
}
