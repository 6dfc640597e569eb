import { worldAt } from '../../kernel/run';
import type { Sentence } from '../../kernel/sentence';
import { isFar } from '../../kernel/timing-changes';
import { nameIn } from '../../kernel/world';
import { ownName } from '../../story/own-name';
import { protocolNameIn } from '../../story/protocol-name';
import type { ReportedRun } from './reported-run';
import type { ActLine } from './summary';

const mostNamed = 3;

/** Such as "ZooKeeper, five servers: the leader crashes, then the network splits". */
export function faultList(run: ReportedRun, faults: readonly ActLine[]): Sentence {
  const { trace, entry, words } = run;
  const named = faults.slice(0, mostNamed).map((fault) => phraseOf(run, fault));
  const values = {
    protocol: protocolNameIn(entry, trace, words).name,
    members: mainMembers(run),
    faults: named.reduce((before, next) => words('export.report.title.then', { before, next })),
    more: faults.length - named.length,
  };
  return { id: 'export.report.title.faults', values };
}

/** The most numerous kind, such as "three acceptors". */
function mainMembers({ trace, entry, words }: ReportedRun): string {
  const kinds = trace.setup.processes.flatMap(({ kind }) => (kind === 'client' ? [] : kind));
  const countOf = (kind: string | undefined): number => kinds.filter((each) => each === kind).length;
  const [kind] = kinds.toSorted((a, b) => countOf(b) - countOf(a));
  const count = countOf(kind);
  return count > 1 ? ownName(words, entry.portrait, `members.${kind}`, 'none', { count }) : 'none';
}

function phraseOf({ trace, entry: { story }, words }: ReportedRun, { done, step }: ActLine): string {
  const say = (role: string, name = ''): string => words('export.report.title.fault', { type: done.type, role, name });
  const far = done.type === 'latency' ? [done.from, done.to].filter((id) => isFar(worldAt(trace, step), id)) : [];
  if (far[0] !== undefined && far.length === 1)
    return words('export.report.title.fault', { type: 'far', role: 'none', name: nameIn(trace, far[0]) });
  if (!('process' in done)) return say('network');
  const world = worldAt(trace, step - 1);
  const role = story.buttons?.leader(world) === done.process ? story.buttons.role(world) : 'none';
  return say(role, nameIn(world, done.process));
}
