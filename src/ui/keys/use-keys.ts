import { useLayoutEffect } from 'react';
import { type Bindings, bindKeys, type Scope } from './key-scopes';

/** Binds keys while the component is shown, and before the user can see it. Two components must not bind one key in one scope. */
export function useKeys(scope: Scope, bindings: Bindings): void {
  useLayoutEffect(() => bindKeys(scope, bindings));
}
