import type { Message } from '../model/clocks';
import { movesIn } from '../model/rollbacks';
import type { Lines, Seen } from './lines';
import { marksOf } from './marks';

/** Requests, votes and first heartbeats, which appear in two logs. Pre-votes repeat within a term, so they do not count. */
export const messages = (log: Lines): readonly Message[] => [
  ...log.events.flatMap((event) => endsOf(event).map(([isSent, key]) => ({ key, isSent, event, isUnique: true }))),
  ...sharedClocks(log),
];

/** A member that goes on in the same log under the id of another cluster keeps its clock, as if both ids exchanged messages at once. */
const sharedClocks = (log: Lines): readonly Message[] =>
  movesIn(marksOf(log), log).flatMap(({ start: { event }, former }) => {
    const ends = [event, { ...event, by: former.event.by }].map((end) => ({ ...end, isCoarse: false }));
    if (former.event.part !== event.part) return [];
    return ends.flatMap((sender) =>
      ends.map((end) => ({
        key: `${sender.by} moves ${event.at}`,
        isSent: end === sender,
        event: end,
        isUnique: true,
      })),
    );
  });

function endsOf(event: Seen): readonly (readonly [isSent: boolean, key: string])[] {
  const { by } = event;
  switch (event.kind) {
    case 'campaigns':
      return event.as === 'candidate' ? [[true, `${by} asks ${event.term}`]] : [];
    case 'higherTerm':
      return event.message === 'MsgVote' ? [[false, `${event.peer} asks ${event.theirs}`]] : [];
    case 'answers':
      if (event.isPre || event.answer === 'ignored') return [];
      // A refusal has the term of the refuser, which can be a later one than that of the request.
      return [
        [true, `${by} answers ${event.peer} ${event.term}`],
        ...(event.answer === 'cast' ? [[false, `${event.peer} asks ${event.term}`] as const] : []),
      ];
    case 'counts':
      return event.isPre ? [] : [[false, `${event.peer} answers ${by} ${event.term}`]];
    case 'leads':
      return [[true, `${by} leads ${event.term}`]];
    case 'knowsLeader':
      return [[false, `${event.peer} leads ${event.term}`]];
    default:
      return [];
  }
}
