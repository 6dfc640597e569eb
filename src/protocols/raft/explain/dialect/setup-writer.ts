import { milliseconds } from '../../../../engine/kernel/ids';
import { slice } from '../../../../engine/kernel/vector';
import type { Setup } from '../../../../engine/kernel/world';
import { writeRules, writeSpan, writeTiming } from '../../../shared/fields';
import type { Raft } from '../../model/state';

/** Writes a setup as front matter. Only a fresh setup has disks, and a fresh disk has no snapshot. */
export function writeSetup({ config, processes, start, seed, timing, rulesOff }: Setup<Raft>) {
  const { members, heartbeat, electionTimeout, backOff, batch, preVote, checkQuorum } = config;
  const { reads, catchUp, snapshotAfter, sessions } = config;
  const known = members.voters.length + members.learners.length;
  const span = (from: number, to = from): string => writeSpan([milliseconds(from), milliseconds(to)]);
  const disks = processes.flatMap(({ name, stable: { term, votedFor, log } }) => {
    if (term === 0 && log.entries.length === 0) return [];
    const terms = Array.from(slice(log.entries), (entry) => entry.term);
    return [[name, { term, votedFor: votedFor === null ? 'nobody' : `S${votedFor}`, log: terms }] as const];
  });
  return {
    ...{ servers: members.voters.length, learners: members.learners.length, spares: processes.length - known },
    ...(disks.length === 0 ? {} : { disks: Object.fromEntries(disks) }),
    ...{ start, seed, timing: writeTiming(timing) },
    config: {
      ...{ heartbeat: span(heartbeat), electionTimeout: span(...electionTimeout), backOff, batch },
      ...{ preVote: onOff(preVote), checkQuorum: onOff(checkQuorum), reads, catchUp: onOff(catchUp) },
      ...{ snapshotAfter: snapshotAfter ?? 0, sessions },
    },
    ...writeRules(rulesOff),
  };
}

const onOff = (value: boolean): string => (value ? 'on' : 'off');
