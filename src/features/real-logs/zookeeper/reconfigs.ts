import { groupBy } from '../../../engine/kernel/group-by';
import { oncePer } from '../../../engine/kernel/once-per';
import { known, type Moment, type Said, type Server } from '../model/account';
import { linesOf } from '../model/log';
import type { Lines, Seen } from './lines';
import { nameOf, say } from './say';

/** A former member that a leader does not find in its configuration. No line lists the members after a reconfig. */
export interface Removal {
  readonly id: string;
  readonly event: Seen;
  /** When a line shows it as a member again. */
  readonly until: number;
}

/** A new server gets the same line before it is added. */
export const removalsIn = oncePer((log: Lines): readonly Removal[] => {
  const strangers = log.all('joins').filter(({ isMember }) => !isMember);
  return [...groupBy(strangers, ({ peer }) => peer)].flatMap(([id, events]) => {
    const signs = log.events.filter((event) =>
      event.kind === 'joins'
        ? event.peer === id && event.isMember
        : event.kind === 'serves' && event.supporters.includes(id),
    );
    // A leader's own log can be missing.
    const led = log.all('vote').find(({ sender, leader }) => leader === id && sender !== id);
    const since = Math.min(signs[0]?.at ?? Infinity, led?.at ?? Infinity);
    const event = events.find(({ at }) => at > since);
    return event ? { id, event, until: signs.find(({ at }) => at > event.at)?.at ?? Infinity } : [];
  });
});

export const membersAt = (servers: readonly Server[], log: Lines, time: number): readonly Server[] =>
  servers.filter(({ id }) =>
    removalsIn(log).every(
      (each) => each.id !== id || time < each.event.at || (time >= each.until && each.until < Infinity),
    ),
  );

/** All servers that run take a new configuration within this time. */
export const reconfigMs = 3000;

/** The first line of each reconfig. */
function reconfigsIn(log: Lines): readonly Seen[] {
  const lines = [...log.all('reconfigures'), ...log.all('suggests')].sort((a, b) => a.at - b.at);
  return lines.filter(({ at }, i) => at - (lines[i - 1]?.at ?? -Infinity) > reconfigMs);
}

function toldOf(kind: string, events: readonly Seen[], values: Said['says']['values'] = {}): Said {
  return {
    kind,
    says: say(`story.${kind}`, values),
    because: say(`story.${kind}.because`),
    proof: known(linesOf(events)),
  };
}

export const reconfigMoments = (log: Lines): readonly Moment[] => [
  ...reconfigsIn(log).map((event) => ({ at: event.at, id: event.by, said: toldOf('reconfig', [event]) })),
  ...removalsIn(log).map(({ id, event }) => ({
    at: event.at,
    id,
    said: toldOf('removed', [event], { names: [nameOf(id)] }),
  })),
];

/** The headline for the reconfigs. */
export function reconfigsOf(log: Lines): Said | null {
  const [removals, reconfigs] = [removalsIn(log), reconfigsIn(log)];
  if (removals.length === 0) return reconfigs.length === 0 ? null : toldOf('reconfig', reconfigs);
  const names = removals.map(({ id }) => nameOf(id));
  return toldOf('removed', [...removals.map(({ event }) => event), ...reconfigs], { names });
}
