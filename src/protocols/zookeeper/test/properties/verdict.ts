import { instant } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { advanceTo } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { at, toArray } from '../../../../engine/kernel/vector';
import { leaderOf } from '../../explain/ensemble';
import type { ZooKeeperConfig } from '../../model/state';
import { mustIntervene, type ZooKeeperTrace } from './chaos';
import { brokenPromises } from './promises';
import { mend, patience, settle } from './recovery';

/** The problems of a run as sentences, and the run with its recovery. */
export interface Verdict {
  readonly problems: readonly string[];
  readonly trace: ZooKeeperTrace;
}

/**
 * Checks a run with faults. No invariant may break. After all faults are repaired, one leader must serve all servers with
 * equal histories, keep every confirmed write, and accept a new one.
 */
export function judge(trace: ZooKeeperTrace): Verdict {
  const broken = violationsIn(trace);
  if (broken.length > 0 || meetsKnownBug(trace)) return { problems: broken, trace };
  const mended = mend(trace);
  const settled = settle(mended);
  if (settled === null) {
    const stuck = advanceTo(mended, instant(mended.head.world.now + patience));
    const problems = meetsKnownBug(stuck) ? [] : ['a mended ensemble does not come to work as one'];
    return { problems, trace: mended };
  }
  if (meetsKnownBug(settled)) return { problems: violationsIn(settled), trace: settled };
  const promises = brokenPromises(settled);
  const written = writeAgain(settled);
  const last = written ?? settled;
  const refused = written === null ? ['a mended ensemble takes no write'] : brokenPromises(written);
  return { problems: [...violationsIn(last), ...promises, ...refused], trace: last };
}

/** The broken invariants, except after a known bug of ZooKeeper. */
export function violationsIn<P extends ProtocolTypes>(trace: Trace<P>): readonly string[] {
  if (trace.violations.length === 0) return [];
  const end = firstKnownBug(trace);
  const own = toArray(trace.violations).filter(({ step }) => end < 0 || step < end);
  return own.map(({ invariant }) => `the invariant ${invariant} is broken`);
}

/**
 * TRUNC keeps transactions that the leader does not have (ZOOKEEPER-1549), or finds no log to cut, so that the server exits
 * at every start. ZooKeeper cannot recover from either. With `safeTruncation`, neither is an excuse.
 */
const knownBugs: readonly string[] = ['kept-after-truncation', 'cannot-truncate'];

const firstKnownBug = <P extends ProtocolTypes>({ setup, steps }: Trace<P>): number =>
  (setup.config as ZooKeeperConfig).safeTruncation
    ? -1
    : toArray(steps).findIndex(({ effects }) =>
        effects.some((effect) => effect.type === 'because' && knownBugs.includes(effect.rule)),
      );
export const meetsKnownBug = <P extends ProtocolTypes>(trace: Trace<P>): boolean => firstKnownBug(trace) >= 0;

/** How often a client tries. A write can use up the counter of an epoch, and then the leader resigns. */
const attempts = 3;

function writeAgain(settled: ZooKeeperTrace): ZooKeeperTrace | null {
  let trace = settled;
  for (let i = 0; i < attempts; i++) {
    const target = leaderOf(trace.head.world);
    if (target === null) return null;
    const request = { type: 'create', path: `/last${i}`, data: '' } as const;
    const asked = mustIntervene(trace, { type: 'request', process: target, request });
    const after = settle(advanceTo(asked, instant(asked.head.world.now + 200_000)));
    if (after === null) return null;
    const outcome = at(after.head.world.requests, after.head.world.requests.length - 1)?.outcome;
    if (outcome?.type === 'answered' && outcome.result.error === null) return after;
    trace = after;
  }
  return null;
}
