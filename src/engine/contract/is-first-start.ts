import type { ProtocolTypes } from '../kernel/protocol';
import { at } from '../kernel/vector';
import type { Past } from './story';

/** Whether this step and all earlier ones only start processes. Like the boots of `start: all`, they are no news. */
export function isFirstStart<P extends ProtocolTypes>({ steps }: Pick<Past<P>, 'steps'>, step: number): boolean {
  for (let i = 0; i <= step; i++) {
    const occurrence = at(steps, i)?.occurrence;
    if (occurrence?.type !== 'act' || occurrence.act.type !== 'start') return false;
  }
  return step >= 0;
}
