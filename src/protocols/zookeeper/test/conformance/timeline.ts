import { actorOf, eventName } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import type { ZooKeeper } from '../../model/state';
import type { ZooKeeperEffect } from '../../model/turn';
import { hexZxid, parseZxid } from '../../model/zxid';
import type { Pair } from './case-row';
import type { Run } from './ensemble';
import { stepsSince } from './observation';

/** An event in a server's log, with its time in seconds after an act. */
interface Event {
  readonly at: number;
  readonly what: string;
}

/** The events in a recorded log: roles, phases and elections. */
function loggedEvents(lines: readonly string[]): readonly Event[] {
  return lines.flatMap((line) => {
    const at = Number(/^\+([\d.]+) /.exec(line)?.[1]);
    const what = patterns
      .map(([pattern, name]) => pattern.exec(line)?.[1]?.replace(/^/, name))
      .find((found) => found !== undefined);
    return what === undefined ? [] : [{ at, what }];
  });
}

const patterns: readonly (readonly [RegExp, string])[] = [
  [/Peer state changed: (.+)$/, ''],
  [/proposed zxid=(\w+)$/, 'election with '],
  [/Notification time out: (\d+) ms$/, 'waits '],
  [/only synced with sids: \[ \[([\d, ]+)\] \]$/, 'only '],
];

/** The events of one server in a run since an instant. */
export function eventsOf(run: Run, sid: number, since: number): readonly Event[] {
  const own = stepsSince(run, since).filter((step) => actorOf(step) === sid);
  return own.flatMap((step) =>
    step.effects
      .flatMap((effect) => tell(step, effect, run))
      .map((what) => ({ at: (step.at - since) / 1_000_000, what })),
  );
}

function tell({ occurrence }: Step<ZooKeeper>, effect: ZooKeeperEffect, run: Run): readonly string[] {
  if (effect.type === 'because')
    return tellDecision(effect, occurrence.type === 'event' ? eventName(occurrence.event) : '', run, occurrence);
  if (effect.type !== 'reach') return [];
  const { sid, leader } = effect.facts;
  const role = sid === leader ? 'leading' : learnerRole(run, Number(sid));
  switch (effect.milestone) {
    case 'leaderElected':
      return [role, `${role} - discovery`];
    case 'epochEstablished':
      return ['leading - synchronization'];
    case 'serving':
      return ['leading - broadcast'];
    case 'synced':
      return [`${learnerRole(run, Number(sid))} - synchronization`];
    case 'upToDate':
      return [`${learnerRole(run, Number(sid))} - broadcast`];
    default:
      return [];
  }
}

const learnerRole = (run: Run, sid: number): string =>
  run.setup.config.observers.some((observer) => observer === sid) ? 'observing' : 'following';

type Because = Extract<ZooKeeperEffect, { readonly type: 'because' }>;

function tellDecision(
  { rule, facts }: Because,
  event: string,
  run: Run,
  occurrence: Step<ZooKeeper>['occurrence'],
): readonly string[] {
  const self = 'process' in occurrence ? Number(occurrence.process) : 0;
  switch (rule) {
    case 'round-begins':
      return ['looking', `election with ${ownZxid(String(facts.ownZxid))}`];
    case 'election-resend':
      return [`waits ${facts.next}`];
    case 'quorum-lost':
      return Array.isArray(facts.heard) ? [`only ${facts.heard.join(', ')}`] : [];
    case 'epoch-accepted':
    case 'epoch-not-newer':
      return [`${learnerRole(run, self)} - synchronization`];
    default:
      // The first packet of a synchronization shows only in the learner's own step.
      return ['DIFF', 'TRUNC', 'SNAP'].includes(event)
        ? [`${learnerRole(run, self)} - synchronization - ${event.toLowerCase()}`]
        : [];
  }
}

/** An observer proposes the smallest long. */
const ownZxid = (short: string): string => {
  const zxid = parseZxid(short);
  return zxid === null ? '0x8000000000000000' : hexZxid(zxid);
};

/** The recorded events and the same number of ours, because a run is longer than its recording. */
export function sameEvents(lines: readonly string[], ours: readonly Event[]): Pair {
  const recorded = loggedEvents(lines).map(({ what }) => what);
  return [recorded, ours.slice(0, recorded.length).map(({ what }) => what)];
}
