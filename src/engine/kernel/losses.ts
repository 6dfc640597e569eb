import type { Act } from './act';
import { ownValue } from './own-value';
import type { Loss, Protocol, ProtocolTypes } from './protocol';

export type Forget = Extract<Act<ProtocolTypes>, { readonly type: 'forget' }>;

/** No act loses more entries than this. */
export const mostForgotten = 1000;

/** What the disk of such a process can lose, with the names. */
export const lossesOf = <P extends ProtocolTypes>(
  { losses = {} }: Pick<Protocol<P>, 'losses'>,
  kind: P['kind'] | undefined,
): readonly (readonly [name: string, loss: Loss<P>])[] =>
  Object.entries(losses).filter(([, { kinds }]) => kinds.some((each) => each === kind));

/** The disk after the act. It is the same value if there was nothing to lose. */
export function diskWithout<P extends ProtocolTypes>(
  { losses = {} }: Pick<Protocol<P>, 'losses'>,
  stable: P['stable'],
  { what, count = 1 }: Pick<Forget, 'what' | 'count'>,
): P['stable'] {
  const loss = ownValue(losses, what);
  let rest = stable;
  for (let i = 0; loss !== undefined && i < count; i++) rest = loss.without(rest);
  return rest;
}

/** How many times over the act takes its value from this disk. A log can be shorter than the act asks for, so it can be 0. */
export function forgottenCount<P extends ProtocolTypes>(
  protocol: Pick<Protocol<P>, 'losses'>,
  stable: P['stable'],
  { what, count: most = 1 }: Pick<Forget, 'what' | 'count'>,
): number {
  let rest = stable;
  for (let count = 0; count < most; count++) {
    const next = diskWithout(protocol, rest, { what });
    if (next === rest) return count;
    rest = next;
  }
  return most;
}
