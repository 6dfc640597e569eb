import type { Place } from '../../../engine/contract/story';
import type { Instant } from '../../../engine/kernel/ids';
import { at, lowerBound, slice } from '../../../engine/kernel/vector';
import type { commandsAfter } from '../../../engine/runs/command-text';
import { currentTrace } from '../../../engine/runs/selectors';
import type { Two } from '../../../engine/runs/two-runs';
import type { Cut, Lane } from '../../../engine/story/telling';
import type { PlayerState } from '../../player/contract';
import { type ToldRun, toldRun } from '../../player/story/told-run';

/** A process that two runs have under the same name. The runs can use different protocols. */
export interface Twin {
  readonly name: string;
  readonly lanes: Two<Lane>;
}

export function twinsIn([first, second]: Two<PlayerState>): readonly Twin[] {
  const theirs = new Map(namedLanes(second));
  return namedLanes(first).flatMap(([name, lane]) => {
    const other = theirs.get(name);
    return other === undefined ? [] : [{ name, lanes: [lane, other] as const }];
  });
}

function namedLanes(state: PlayerState): readonly (readonly [string, Lane])[] {
  const { lanes } = toldRun(state).telling;
  const { processes } = currentTrace(state).setup;
  return lanes.flatMap((lane) => processes.filter(({ id }) => id === lane.id).map(({ name }) => [name, lane] as const));
}

/** A process that looks different in the two runs. */
export interface Difference {
  readonly name: string;
  readonly places: Two<Place>;
}

/** How the processes differ at an instant of each run. */
export const differencesAt = (twins: readonly Twin[], [first, second]: Two<Instant>): readonly Difference[] =>
  twins.flatMap(({ name, lanes }) => {
    const [ours, theirs] = [placeAt(lanes[0], first), placeAt(lanes[1], second)];
    if (ours === undefined || theirs === undefined || signOf(ours) === signOf(theirs)) return [];
    return [{ name, places: [ours, theirs] as const }];
  });

/** The instants at which something changes and the two runs then differ, in order. The first is where they part. */
export function partedAt(twins: readonly Twin[]): readonly Instant[] {
  const instants = twins.flatMap((twin) => {
    const changes = new Set(twin.lanes.flatMap(({ spans }) => [...slice(spans)].map((span) => span.at)));
    return [...changes].filter((when) => differencesAt([twin], [when, when]).length > 0);
  });
  return [...new Set(instants)].sort((a, b) => a - b);
}

type Cuts = Two<ToldRun['telling']['cuts']>;

/** The cuts of the network in each run at this instant. */
export const networksAt = ([ours, theirs]: Cuts, [first, second]: Two<Instant>): Two<Cut['pairs']> => [
  pairsAt(ours, first),
  pairsAt(theirs, second),
];
const pairsAt = (cuts: Cuts[0], when: Instant): Cut['pairs'] =>
  at(cuts, lowerBound(cuts, (cut) => cut.at > when) - 1)?.pairs ?? [];

export const isSameNetwork = ([ours, theirs]: Two<Cut['pairs']>): boolean =>
  JSON.stringify(ours) === JSON.stringify(theirs);

/** The first instant at which the network is cut in another way. */
export const networksPartAt = (cuts: Cuts): Instant | null =>
  cuts
    .flatMap((each) => [...slice(each)].map((cut) => cut.at))
    .sort((a, b) => a - b)
    .find((when) => !isSameNetwork(networksAt(cuts, [when, when]))) ?? null;

/** Whether the page shows the same messages in flight in both runs. Their times can differ. */
export function haveSameFlights(flights: Two<ToldRun['telling']['flights']>, instants: Two<Instant>): boolean {
  const signAt = (all: (typeof flights)[0], when: Instant): string =>
    [
      ...slice(
        all,
        lowerBound(all, (flight) => flight.at > when),
      ),
    ]
      .filter(({ sentAt, tokens }) => sentAt <= when && tokens.length > 0)
      .map(({ from, to, tokens }) => JSON.stringify([from, to, tokens]))
      .sort()
      .join();
  return signAt(flights[0], instants[0]) === signAt(flights[1], instants[1]);
}

/** The first alarm, if only one of the runs has any. A wrong answer to a client changes no process. */
export function firstOwnAlarm(scenes: Two<ToldRun['telling']['scenes']>): Alarm | null {
  const [first = null, second] = scenes.flatMap((each, side) => {
    const alarm = [...slice(each)].find(({ claim }) => claim.tone === 'broken');
    return alarm === undefined ? [] : { side, at: alarm.at };
  });
  return second === undefined ? first : null;
}

export interface Alarm {
  readonly side: number;
  readonly at: Instant;
}

type Done = ReturnType<typeof commandsAfter>;

/** The acts that only one of the runs has had by now. */
export function ownActs(done: Two<Done>, [first, second]: Two<Instant>): Two<Done> {
  const [ours, theirs] = [done[0].filter(({ at }) => at <= first), done[1].filter(({ at }) => at <= second)];
  return [without(ours, theirs), without(theirs, ours)];
}

/** The first act that only one of the runs has. It may change no process for a long time. */
export const firstOwnAct = (done: Two<Done>): Instant | null =>
  [without(...done), without(done[1], done[0])].flatMap(([first]) => first?.at ?? []).sort((a, b) => a - b)[0] ?? null;

/** Whether the second run gets the same acts as the first, but some of them later, and none earlier. */
export function lagsBehind([ours, theirs]: Two<Done>): boolean {
  const lags = ours.map(({ at }, i) => (theirs[i]?.at ?? 0) - at);
  return firstOwnAct([ours, theirs]) === null && Math.min(...lags) > -jitter && Math.max(...lags) >= jitter;
}

/** In microseconds. Steps that share an instant move apart by less than this. */
export const jitter = 100;

/** The first acts without the second ones. An act that occurs twice must be there twice. */
function without(acts: Done, others: Done): Done {
  // The number of a message depends on what else is in flight. Its sentence does not say how late it is.
  const gistOf = (text: string): string => text.replace(/(-> \S+) \d+\b/, '$1').replace(/^(delay .*) by .*/, '$1');
  const left = others.map(({ text }) => gistOf(text));
  return acts.filter(({ text }) => {
    const found = left.indexOf(gistOf(text));
    if (found >= 0) left.splice(found, 1);
    return found < 0;
  });
}

const placeAt = ({ spans }: Lane, when: Instant): Place | undefined =>
  at(spans, lowerBound(spans, (span) => span.at > when) - 1)?.place;

const signs = new WeakMap<Place, string>();

/** What a card shows. It excludes the time that is left of a session, which always changes. */
function signOf(place: Place): string {
  const known = signs.get(place);
  if (known !== undefined) return known;
  const sign = JSON.stringify(place, (key, value) => (key === 'session' || key === 'wave' ? undefined : value));
  signs.set(place, sign);
  return sign;
}
