import type { ElectionResult, Win } from '../contract/elections';
import type { ProtocolEntry } from '../contract/entry';
import type { Claim, Past } from '../contract/story';
import { isShipped } from '../kernel/code';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { at, last } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import { outageOf } from '../story/outage';
import { workingLeader } from '../story/standing';
import type { Telling } from '../story/telling';
import { durationText } from '../text/duration-text';

type AnyPast = Past<ProtocolTypes>;

/** The sentences with which an election ends. */
export interface ElectionEnd extends ElectionResult {
  /** How long writes stopped. Null if they never did. */
  readonly outage: Sentence | null;
}

/** A live cluster asks again at every heartbeat. */
const results = new WeakMap<Win, ElectionResult>();

/** Null unless the present leader has won since the last act, and `told` has nothing more important to say. */
export function electionEnd(
  past: AnyPast,
  entry: ProtocolEntry,
  told: Claim,
  telling: Pick<Telling, 'writable'>,
): ElectionEnd | null {
  const { story } = entry;
  const { world } = past.head;
  const { elections } = story;
  if (elections === undefined || !isShipped(past.setup)) return null;
  if (told.kind !== 'waiting' && !elections.replaces.includes(told.kind)) return null;
  const win = winSinceLastAct(past, elections.milestone);
  if (win === null || win.process !== workingLeader(world, story)) return null;
  const result = results.get(win) ?? elections.result(past, win);
  results.set(win, result);
  const old = world.processes.find((each) => each.status === 'up' && story.place(each, world).role === 'stale');
  const values = { epoch: 'none', ballot: 'none', ...result.says.values };
  const outage = outageOf(past, entry, telling);
  const isOwn = outage?.state === 'over' && outage.from < win.at && win.at <= outage.to;
  return {
    says: old ? { id: 'story.end.replaces', values: { ...values, old: nameIn(world, old.id) } } : result.says,
    because: result.because,
    outage: isOwn ? { id: 'story.end.outage', values: { time: durationText(outage.to - outage.from) } } : null,
  };
}

function winSinceLastAct({ milestones, interventions }: AnyPast, milestone: string): Win | null {
  const act = last(interventions)?.step ?? -1;
  for (let i = milestones.length - 1; ; i--) {
    const reached = at(milestones, i);
    if (reached === undefined || reached.step < act) return null;
    if (reached.milestone === milestone) return reached;
  }
}
