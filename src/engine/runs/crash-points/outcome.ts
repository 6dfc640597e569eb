import { type Aftermath, type CrashOutcome, needsNextRequest, roleOf } from '../../contract/crash-point';
import type { Act } from '../../kernel/act';
import type { ProtocolTypes } from '../../kernel/protocol';
import { isRunning, nameIn } from '../../kernel/world';
import { receiptOf } from '../../story/receipts';
import type { AnyTrace } from '../any-trace';
import { repairs } from '../repairs';
import { crashPointRules, runToRest } from '../run-to-rest';
import type { Work } from '../work';
import type { CrashStart } from './start';
import { type Strike, storyAfter } from './strike';
import { withAct, withRequest } from './with-act';

const outcomes = new WeakMap<Strike, CrashOutcome>();

/** Null until `outcomeOf` has computed it. */
export const knownOutcome = (struck: Strike): CrashOutcome | null => outcomes.get(struck) ?? null;

/** Runs the machines to the end of the story, and again after the victim's restart, the end of the cut, or the next request. */
export function* outcomeOf(start: CrashStart, struck: Strike): Work<CrashOutcome> {
  const { entry, table } = start;
  const broken = yield* storyAfter(struck, entry);
  const asked = needsNextRequest(table, roleOf(struck.point)) ? withRequest(broken, entry) : null;
  const repair = struck.point.fault === 'cut' ? 'heal' : 'restart';
  // Other faults of the cluster stay, because the table names only this one.
  const isOwn = (act: Act<ProtocolTypes>): boolean =>
    repair === 'heal' ? act.type === 'heal' : act.type === 'start' && act.process === struck.victim;
  const next = asked ?? repairs(broken.head.world, entry.story).filter(isOwn).reduce(withAct, broken);
  const { trace: later } = yield* runToRest(next, entry, crashPointRules(next));
  const outcome: CrashOutcome = {
    victim: nameIn(broken, struck.victim),
    during: aftermath(broken, start, struck),
    sequel: asked === null ? repair : 'nextRequest',
    after: aftermath(later, start, struck),
  };
  outcomes.set(struck, outcome);
  return outcome;
}

function aftermath(past: AnyTrace, { entry, table }: CrashStart, struck: Strike): Aftermath {
  const { world } = past.head;
  const { heard, fate } = receiptOf(past, entry, struck.request);
  const members = world.processes.filter(isRunning).flatMap((process) => {
    const state = table.stateOf(process, { ...struck, world }, fate);
    return state === null ? [] : { id: process.id, name: nameIn(world, process.id), state };
  });
  return { heard, fate, members };
}
