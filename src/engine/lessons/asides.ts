import type { ProtocolEntry } from '../contract/entry';
import { instant } from '../kernel/ids';
import { revisionOf } from '../kernel/revision';
import { nameIn } from '../kernel/world';
import { beginCourse, followLoosely } from '../questions/course';
import { foresee } from '../runs/foresee';
import { commandLines } from '../runs/scenario-text';
import { endOf } from '../runs/timeline';
import { execute } from '../scenario/execute';
import { readCommand } from '../scenario/script';
import type { Stretch } from './staging';

/** The faults that a class can propose at the end of a stretch, as commands. */
export function faultsAt({ trace }: Stretch): readonly string[] {
  const { processes, links } = trace.head.world;
  const ofProcesses = processes.flatMap(({ id, status }) => {
    const verbs = { up: ['crash', 'isolate'], paused: ['crash', 'resume'], down: ['start'], dead: ['start'] }[status];
    return verbs.map((verb) => `${verb} ${nameIn(trace, id)}`);
  });
  return [...(links.flat().some(({ cut }) => cut) ? ['heal'] : []), ...ofProcesses];
}

/** What follows from a command at the end of a stretch. Null if the command is not possible there. */
export function afterFault({ entry, trace, to }: Stretch, fault: string): Stretch | null {
  const read = readCommand(fault, entry, trace, revisionOf(trace.setup));
  const done = read.ok && read.command !== null ? execute(trace, read.command, entry, to) : null;
  if (done?.outcome.type !== 'done') return null;
  const whole = foresee(done.trace, entry);
  return { entry, trace: whole, from: to, to: instant(Math.max(to, endOf(whole))) };
}

const place = { file: '', line: 1, column: 1 };

/** The same acts at the same instants, with a rule off that was on, or on that was off. Impossible acts are left out. */
export function withRuleSwitched(stretch: Stretch, rule: string, entries: readonly ProtocolEntry[]): Stretch | null {
  const { entry, trace, to } = stretch;
  const { rulesOff: off } = trace.setup;
  const rulesOff = off.includes(rule) ? off.filter((each) => each !== rule) : [...off, rule];
  const setup = entry.dialect.writeSetup({ ...trace.setup, rulesOff });
  const begun = beginCourse(
    { protocol: entry.protocol.id, revision: revisionOf(trace.setup), ...setup },
    {},
    entries,
    place,
  );
  if (!begun.ok) return null;
  const lines = [...commandLines(trace, entry), `run until time ${to}us`].map((text) => ({ text, place }));
  const other = followLoosely(begun.value, lines);
  return { ...stretch, trace: other.trace, to: instant(Math.max(to, other.clock)) };
}
