import { oncePer } from './once-per';
import type { ProtocolTypes } from './protocol';
import type { Step, Trace } from './trace';
import { toArray } from './vector';

const delayedBy = oncePer(
  (all: Trace<ProtocolTypes>['interventions']) =>
    new Set(toArray(all).flatMap(({ act }) => (act.type === 'delay' ? act.message : []))),
);

/** Whether a step brings a message that an act has delayed. */
export const arrivesDelayed = <P extends ProtocolTypes>(
  { interventions }: Pick<Trace<P>, 'interventions'>,
  { occurrence }: Step<P>,
): boolean =>
  occurrence.type === 'event' && occurrence.message !== null && delayedBy(interventions).has(occurrence.message);
