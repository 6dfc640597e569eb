import { areCharacterKeysOn, isCharacterKey } from './character-keys';

/** Who can get a key, from the innermost scope to the outermost. The keys of `focus` are no shortcuts, so they are never off. */
const scopes = ['focus', 'gesture', 'menu', 'dialog', 'presentation', 'screen', 'page'] as const;
export type Scope = (typeof scopes)[number];

/** Actions by the name of their key, or a function that returns whether it has used the key. */
export type Bindings = Readonly<Record<string, () => void>> | ((event: KeyboardEvent) => boolean);

const bound = new Set<{ readonly scope: Scope; readonly bindings: Bindings }>();
const barriers = new Set<{ readonly scope: Scope; isOpen(): boolean }>();

/** Gives each key of a window to the innermost scope that uses it. The browser gets the others. */
export function ownKeyboard(window: Window): void {
  let isSpaceTaken = false;
  window.addEventListener('keydown', (event) => {
    if (!offer(event)) return;
    event.preventDefault();
    isSpaceTaken = event.key === ' ';
  });
  // Browsers press a button when the space key goes up.
  window.addEventListener('keyup', (event) => {
    if (event.key === ' ' && isSpaceTaken) event.preventDefault();
    isSpaceTaken = false;
  });
}

/** Binds keys until you call the result. A component uses `useKeys`. */
export const bindKeys = (scope: Scope, bindings: Bindings): (() => void) => register(bound, { scope, bindings });

/** While `isOpen`, no key reaches a scope outside this one. Call the result to end that. */
export const confineKeys = (scope: Scope, isOpen: () => boolean): (() => void) => register(barriers, { scope, isOpen });

/** Carries out the binding of a key, and returns whether there is one. */
function press(bindings: Bindings, event: KeyboardEvent): boolean {
  if (typeof bindings === 'function') return bindings(event);
  const action = bindings[event.key];
  action?.();
  return action !== undefined;
}

function offer(event: KeyboardEvent): boolean {
  const isOff = !areCharacterKeysOn() && isCharacterKey(event);
  for (const scope of scopes) {
    if (isOff && scope !== 'focus') return false;
    // A key that the focused field or list has used ends here. A clicker, in an inner scope, must work wherever the focus is.
    if (event.defaultPrevented && scope === 'screen') return false;
    if ([...bound].some((each) => each.scope === scope && press(each.bindings, event))) return true;
    if ([...barriers].some((each) => each.scope === scope && each.isOpen())) return false;
  }
  return false;
}

function register<T>(entries: Set<T>, entry: T): () => void {
  entries.add(entry);
  return () => void entries.delete(entry);
}
