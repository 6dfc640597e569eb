import { groupBy } from '../../../engine/kernel/group-by';
import { type Account, type Finding, known } from '../model/account';
import { type Series, wordingOf } from '../model/alarm-rules';
import { timeOfDay } from '../model/calendar';
import { linesOf } from '../model/log';
import { fullQuota, lookupAtDial, lookupAtStart, noRoute } from './alarms';
import { connectionFindings } from './connections';
import type { Lines } from './lines';
import { lostDataFindings } from './lost-data';
import { membersOf } from './members';
import { say } from './say';

/** The faults that an alarm states, unless it has passed or is a lone warning in a working cluster. */
export function diagnose(open: readonly Series[], _: Account, log: Lines): readonly Finding[] {
  const hasStartedSince = ({ level, by, until }: Series): boolean =>
    level === 'warning' && until !== null && log.all('start', until).some((event) => event.by === by);
  const atStart = open.filter((each) => lookupAtStart.test(wordingOf(each)) && !hasStartedSince(each));
  // A member also dials itself, and a discovery service.
  const dials = open.filter(({ peer, message }) => peer !== null || message.includes('cluster response'));
  const unresolved = dials.filter((each) => lookupAtDial.test(wordingOf(each)));
  // In a lookup, it is the name server that has no route.
  const unrouted = dials.filter((each) => noRoute.test(wordingOf(each)) && !unresolved.includes(each));
  const lostData = lostDataFindings(open, log);
  // It refuses connections because it has exited.
  const others = open.filter(({ peer }) => peer === null || !lostData.some(({ id }) => id === peer));
  return [
    ...lostData,
    ...quotaFindings(open, log),
    ...forEachPeer('unresolved-name', 'start', atStart, log),
    ...forEachPeer('unresolved-name', 'peer', unresolved, log),
    ...forEachPeer('no-route', 'peer', unrouted, log),
    ...connectionFindings(others, log),
  ];
}

/** The alarm NOSPACE is an entry of the log, so it holds for the whole cluster. */
function quotaFindings(open: readonly Series[], log: Lines): readonly Finding[] {
  const alarms = open.filter((each) => fullQuota.test(wordingOf(each))).sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  const [first] = alarms;
  if (first === undefined) return [];
  const [disarmed] = log.all('disarms', Math.max(...alarms.map(({ until }) => until ?? Infinity)));
  return [
    {
      kind: 'quota-full',
      id: null,
      at: first.at ?? 0,
      says: say('quota-full'),
      because: say('quota-full.because', {
        from: first.at === null ? 'never' : timeOfDay(first.at),
        at: disarmed ? timeOfDay(disarmed.at) : 'never',
      }),
      advice: say('quota-full.advice'),
      lesson: 'the-log',
      proof: known(linesOf(first, disarmed, alarms)),
      explains: alarms.flatMap(({ quotes }) => quotes[0]?.id ?? []),
    },
  ];
}

function forEachPeer(
  kind: Finding['kind'],
  variant: string,
  alarms: readonly Series[],
  log: Lines,
): readonly Finding[] {
  if (alarms.length === 0) return [];
  const members = membersOf(log);
  const nameOf = (id: string | null = null): string => (id === null ? 'nameless' : members.nameOf(id));
  return [...groupBy(alarms, ({ peer }) => peer)].map(([id, same]) => {
    const [first] = same;
    const values = { name: nameOf(id), by: nameOf(first?.by), host: (first && hostIn(first)) ?? 'nameless' };
    return {
      kind,
      id,
      at: first?.at ?? 0,
      says: say(`${kind}.${variant}`, values),
      because: say(`${kind}.${variant}.because`, values),
      advice: say(`${kind}.advice`, values),
      lesson: 'reads-and-members',
      proof: known(linesOf(same)),
    };
  });
}

/** The error of a lookup that timed out can lack the name. A JSON record has it in a field too. */
const hostIn = (alarm: Series): string | undefined =>
  /(?:lookup |resolv(?:e|ing) host |"(?:host|url)\\?": ?\\?"(?:\w+:\/\/)?)([\w.-]{1,253})/.exec(
    `${wordingOf(alarm)} ${alarm.quotes[0]?.text}`,
  )?.[1];
