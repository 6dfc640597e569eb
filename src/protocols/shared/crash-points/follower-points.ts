import type { CrashPoint, Progress } from '../../../engine/contract/crash-point';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { actorOf } from '../../../engine/kernel/run';
import type { Sentence } from '../../../engine/kernel/sentence';
import { processOf } from '../../../engine/kernel/world';
import { sentBy } from './progress';
import { receivers } from './receivers';
import type { Replication } from './replication';

const say = (id: string): Sentence => ({ id: `story.point.${id}`, values: {} });

/** The moments at which a follower of a replicated log dies. They cut the power: after a mere crash, its answer would still arrive. */
export function followerPoints<P extends ProtocolTypes>(log: Replication<P>): readonly CrashPoint<P>[] {
  const hasSaved = (progress: Progress<P>, id: ProcessId): boolean => {
    const disk = processOf(progress.world, id)?.disk;
    return disk !== undefined && log.hasWrite(disk.stable, progress);
  };
  const isWriting = (progress: Progress<P>): boolean => {
    const writing = processOf(progress.world, progress.victim)?.disk.writing;
    return writing != null && log.hasWrite(writing.stable, progress);
  };
  const common: Pick<CrashPoint<P>, 'fault' | 'victim' | 'delays'> = {
    fault: 'die',
    victim: (progress) => firstReceiver(log, progress),
    // The leader must not commit before the fault.
    delays: ({ from, to }, progress) => to === progress.leader && hasSaved(progress, from),
  };
  return [
    {
      ...common,
      id: 'follower-received',
      name: say('followerReceived'),
      headline: say('followerReceived.headline'),
      restartHeadline: say('findsNoWrite'),
      phase: { name: say('received'), isDecided: false },
      when: (progress) => isWriting(progress) && !hasSaved(progress, progress.victim),
    },
    {
      ...common,
      id: 'follower-saved',
      name: say('followerSaved'),
      headline: say('followerSaved.headline'),
      restartHeadline: say('findsWrite'),
      phase: { name: say('stored'), isDecided: false },
      when: (progress) => hasSaved(progress, progress.victim),
    },
  ];
}

/** The follower that first hands the write to its disk. The client's own server comes last, because its death would also cut the client off. */
function firstReceiver<P extends ProtocolTypes>(
  log: Replication<P>,
  progress: Omit<Progress<P>, 'victim'>,
): ProcessId | null {
  const all = receivers(progress, log.voters(progress.first));
  const own = log.forward === undefined ? [] : sentBy(progress, log.forward);
  const others = all.filter((id) => !own.includes(id));
  const candidates = others.length > 0 ? others : all;
  const writers = progress.steps.flatMap((step) =>
    step.effects.some((each) => each.type === 'persist' && log.hasWrite(each.stable, progress)) ? [actorOf(step)] : [],
  );
  return writers.find((id) => id !== null && candidates.includes(id)) ?? candidates[0] ?? null;
}
