import { entryOf, type ProtocolEntry } from '../../../../engine/contract/entry';
import { entries } from '../../../../engine/kernel/agenda';
import { milliseconds, type ProcessId, processId } from '../../../../engine/kernel/ids';
import { begin, runTo } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import type { Setup } from '../../../../engine/kernel/world';
import { plainDialect, plainPortrait } from '../../../../protocols/shared/plain';
import { type State, unknownState } from '../account';
import { logLimits } from '../limits';
import type { Report } from '../report';
import type { System } from '../system';
import { type Observation, type Observed, observedProtocol } from './protocol';
import { chapterIn, observedStory } from './story';

/** A part of a history as a run. */
export interface ObservedRun {
  readonly entry: ProtocolEntry;
  readonly trace: Trace<Observed>;
  /** The positions of its first moment and of the first one after it. */
  readonly first: number;
  readonly end: number;
}

/** A moment takes one step, and its message another. Fewer than the limit allows keep the page quick. */
const mostMoments = Math.floor((logLimits.steps - logLimits.servers) / 3);
/** The processes start before the first observation. */
const leadMs = 100;

/** Plays the moments of a report from the position `first` on, as far as one run can. */
export function observedRun(report: Report, system: System, first = 0): ObservedRun {
  const end = Math.min(report.moments.length, first + mostMoments);
  const setup = setupOf(report, system, first, end);
  const protocol = observedProtocol(system.catalogue);
  const expectation = { form: '', example: '', help: '' };
  const entry = entryOf<Observed>({
    protocol,
    story: observedStory(system.catalogue),
    portrait: plainPortrait(system.catalogue, { machine: null, families: { seen: 'vote' } }),
    dialect: {
      ...plainDialect<Observed>(setup, { requests: [], expectation, states: [] }),
      isSettled: ({ head }) => entries(head.world.agenda).length === 0,
    },
    continued: (trace) => system.continued(lastElectionIn(trace)),
  });
  return { entry, trace: runTo(begin(protocol, setup), logLimits.steps), first, end };
}

/** A chapter begins when its predecessor's leader is lost, so its election is the one that the playhead is in or after. */
const lastElectionIn = ({ head: { world } }: Trace<Observed>) => chapterIn(world)?.cluster ?? [];

function setupOf(
  { servers, moments, chapters }: Report,
  { catalogue, latencyMs }: System,
  first: number,
  end: number,
): Setup<Observed> {
  const shown = servers.slice(0, logLimits.servers);
  const ids = new Map(shown.map(({ id }, i): [string, ProcessId] => [id, processId(i + 1)]));
  const earlier = moments.slice(0, first);
  const stateOf = (server: string): State => ({
    ...unknownState,
    ...earlier.findLast(({ id, change }) => id === server && change)?.change,
  });
  const start = (moments[first]?.at ?? 0) - leadMs;
  const timed = moments.slice(first, end).flatMap(({ at, id, change, sent, said }): Observation[] => {
    const [process, to] = [ids.get(id), ids.get(sent?.to ?? '')];
    const flight = sent && process !== undefined && to !== undefined ? { to, token: sent.token } : null;
    const when = (at - start - (flight ? latencyMs : 0)) * 1000;
    // The sentences about a server without a card need a process too.
    const own = { process: process ?? processId(1), change: (process && change) || null };
    return [{ ...own, at: when, sent: flight, said: said ?? null }];
  });
  let before = 0;
  const list = timed
    .sort((a, b) => a.at - b.at)
    .map((observation) => {
      before = Math.max(observation.at, before + 4);
      return { ...observation, at: before };
    });
  const [latency, last] = [milliseconds(latencyMs), moments[end - 1]?.at ?? 0];
  return {
    protocol: catalogue,
    seed: 1,
    processes: shown.map(({ id, name, isObserver }, i) => ({
      id: processId(i + 1),
      name,
      kind: isObserver ? 'observer' : 'voter',
      stable: stateOf(id),
    })),
    config: {
      start,
      list,
      chapters: chapters.filter(({ at }, i) => at <= last && (chapters[i + 1]?.at ?? Infinity) > start + leadMs),
    },
    timing: { latency: [latency, latency], disk: [latency, latency] },
    start: 'all',
    rulesOff: [],
  };
}
