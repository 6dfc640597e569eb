import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { worldAt } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { last, toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import type { Stable } from '../../model/state';

/** The servers that began an election while their disks were still writing an epoch or a log. */
export const earlyVotesIn = <P extends ProtocolTypes>(trace: Trace<P>): readonly string[] =>
  toArray(trace.milestones).flatMap(({ milestone, facts, process, step }) => {
    // The first round follows a start, and then the disk is idle.
    if (milestone !== 'electionStarted' || facts.round === 1) return [];
    const disk = processOf(worldAt(trace, step), process)?.disk;
    const newest = (disk?.next ?? disk?.writing)?.stable;
    return newest && summaryOf(newest as Stable) !== summaryOf(disk?.stable as Stable) ? nameIn(trace, process) : [];
  });

const summaryOf = ({ acceptedEpoch, currentEpoch, history }: Stable): string =>
  [acceptedEpoch, currentEpoch, history.length, last(history)?.zxid].join();
