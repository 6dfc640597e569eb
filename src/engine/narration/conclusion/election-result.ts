import { hasKind } from '../../contract/claim-kinds';
import type { ElectionResult, Win } from '../../contract/elections';
import { isShipped } from '../../kernel/code';
import { at, last } from '../../kernel/vector';
import { nameIn, processOf } from '../../kernel/world';
import { outageOf } from '../../story/outage';
import { workingLeader } from '../../story/standing';
import { durationText } from '../../text/duration-text';
import { type Ending, type Headline, reworded, say } from './ending';

/** A live cluster asks again at every heartbeat. */
const results = new WeakMap<Win, ElectionResult>();

/** Who has won and why. Null unless the present leader has won since the last act, and the last sentence is about that election. */
export function electionResult(ending: Ending): Headline | null {
  const { past, entry, telling, lastClaim, receipts } = ending;
  const { story } = entry;
  const { world } = past.head;
  const { elections } = story;
  if (elections === undefined || !isShipped(past.setup)) return null;
  const namesFate = elections.withFate?.includes(lastClaim.kind) === true;
  if (!namesFate && !hasKind(lastClaim, 'waiting') && !elections.replaces.includes(lastClaim.kind)) return null;
  const win = winSince(ending, last(past.interventions)?.step ?? -1);
  if (win === null || win.process !== workingLeader(world, story)) return null;
  const result = results.get(win) ?? elections.result(past, win);
  results.set(win, result);
  const old = world.processes.find((each) => each.status === 'up' && story.place(each, world).role === 'stale');
  const values = { epoch: 'none', ballot: 'none', ...result.says.values };
  const says = old ? say('replaces', { ...values, old: nameIn(world, old.id) }) : result.says;
  const stop = outageOf(past, entry, telling);
  const isOwn = stop?.state === 'over' && stop.from < win.at && win.at <= stop.to;
  const outage = isOwn ? say('outage', { time: durationText(stop.to - stop.from) }) : null;
  const [only, other] = receipts;
  if (namesFate && !old && other === undefined) {
    const claim = { ...lastClaim, because: result.because ?? lastClaim.because };
    return { claim, outage, includes: only && { request: only.id, rest: says } };
  }
  if (result.because === null && outage === null && !old && hasKind(lastClaim, 'waiting')) return null;
  // In a run with clients, it is news that a session has survived the election.
  const aside =
    lastClaim.actor !== null && processOf(world, lastClaim.actor)?.kind === 'client' ? lastClaim.says : null;
  return { claim: reworded(ending, 'result', says, result.because), aside, outage };
}

/** The newest win of an election, unless it was before this step. */
export function winSince({ past: { milestones }, entry }: Ending, step: number): Win | null {
  for (let i = milestones.length - 1; ; i--) {
    const reached = at(milestones, i);
    if (reached === undefined || reached.step < step) return null;
    if (reached.milestone === entry.story.elections?.milestone) return reached;
  }
}
