import { systemOf } from '../model/system';
import { alarms } from './alarms';
import { continued } from './continued';
import { withoutCopies } from './copies';
import { diagnose } from './diagnose';
import { findingsOf, remarksOf } from './findings';
import { idIn, type Line, rules } from './lines';
import { refilledMembers } from './lost-data';
import { marksOf } from './marks';
import { memberFindings, memberMoments, removalsOf } from './member-story';
import { membersOf } from './members';
import { messages } from './messages';
import { disksOf, latencyMs, momentsOf, searchesOf } from './moments';
import { refusalsIn } from './refusals';
import { reignsOf } from './reigns';
import { catalogue } from './say';

/** The logs of etcd 3.3 to 3.6, at the level info. */
export const raftLogs = systemOf<Line>({
  name: 'etcd',
  catalogue,
  home: import.meta.url,
  latencyMs,
  rules,
  opening:
    /environment variable|etcd Version: |Running: |already initialized|configuring peer listeners|[Dd]eprecated|recommended for production/,
  alarms,
  rollbackLesson: 'terms-and-votes',
  nameOf: (id) => id.slice(0, 4),
  idIn,
  relevant: withoutCopies,
  messages,
  account(log) {
    const members = membersOf(log);
    const { inside } = members;
    const reigns = reignsOf(inside, members);
    return {
      servers: members.servers,
      membersAt: members.membersAt,
      removals: removalsOf(members),
      reigns,
      syncs: [],
      findings: [...memberFindings(log, members), ...refilledMembers(inside), ...findingsOf(inside, members, reigns)],
      searches: searchesOf(inside, members),
      disks: disksOf(inside),
      marks: marksOf(log),
      moments: [...momentsOf(log, members, reigns), ...memberMoments(log, members, reigns)],
      remarks: remarksOf(log),
    };
  },
  diagnose,
  refusalsIn,
  continued,
});
