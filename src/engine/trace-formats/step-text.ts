import { unreachable } from '../kernel/assert';
import type { ProcessId } from '../kernel/ids';
import type { Facts, ProcessEvent, ProtocolTypes } from '../kernel/protocol';
import { milestoneOf } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import type { Occurrence, Step, Trace } from '../kernel/trace';
import { nameIn } from '../kernel/world';
import type { Describer } from './entry';

/** Describes a step in one line, in the words of the scenario language. Milestones follow as `* name`. */
export function stepText<P extends ProtocolTypes>(
  trace: Trace<P>,
  { occurrence, effects }: Step<P>,
  describer: Describer<P>,
): string {
  const reached = effects.flatMap((effect) => milestoneOf(effect) ?? []).map(({ milestone }) => `* ${milestone}`);
  return [occurrenceText(trace, occurrence, describer), ...reached].join(' ');
}

function occurrenceText<P extends ProtocolTypes>(
  trace: Trace<P>,
  occurrence: Occurrence<P>,
  describer: Describer<P>,
): string {
  switch (occurrence.type) {
    case 'act':
      return actText(trace, occurrence.act, describer);
    case 'boot':
      return 'boot';
    case 'lost':
      return `lost ${messageText(trace, occurrence.content, describer)} from ${nameIn(trace, occurrence.from)}`;
    case 'event':
      return eventText(trace, occurrence.event, describer);
    default:
      return unreachable(occurrence);
  }
}

function eventText<P extends ProtocolTypes>(trace: Trace<P>, event: ProcessEvent<P>, describer: Describer<P>): string {
  switch (event.kind) {
    case 'message':
      return `${messageText(trace, event.message, describer)} from ${nameIn(trace, event.from)}`;
    case 'request':
      return describer.dialect.writeRequest(event.request);
    case 'connection':
      return `${event.type} ${nameIn(trace, event.peer)} ${event.channel}`;
    case 'synced':
      return 'synced';
    case 'timer':
      return `timer ${event.timer}`;
  }
}

/** A milestone with its facts. Its bare name next to a process can mislead: every server reaches the end of an election. */
export const milestoneSentence = <P extends ProtocolTypes>(
  trace: Trace<P>,
  process: ProcessId | null,
  { milestone, facts }: { readonly milestone: string; readonly facts: Facts },
  { portrait }: Describer<P>,
): Sentence => ({
  id: `${portrait.catalogue}.milestone.${milestone}`,
  values: { name: process === null ? '' : nameIn(trace, process), ...portrait.readable(facts, trace) },
});

/** Type and label of a message. */
function messageText<P extends ProtocolTypes>(
  { setup }: Pick<Trace<P>, 'setup'>,
  message: P['message'],
  { portrait }: Describer<P>,
): string {
  const { label } = portrait.message(message, setup);
  return label === '' ? message.type : `${message.type} ${label}`;
}

/** The verb of an act and everything that it names. */
export function actText<P extends ProtocolTypes>(
  trace: Pick<Trace<P>, 'setup'>,
  act: Extract<Occurrence<P>, { readonly type: 'act' }>['act'],
  { dialect }: Describer<P>,
): string {
  const names = (ids: readonly ProcessId[]): string => ids.map((id) => nameIn(trace, id)).join(' ');
  if (act.type === 'request') return `${names([act.process])} ${dialect.writeRequest(act.request)}`;
  if (act.type === 'partition') return `${act.heals ? 'regroup' : 'partition'} ${act.groups.map(names).join(' / ')}`;
  if (act.type === 'start' && act.voters) return `start ${names([act.process])} with voters ${names(act.voters)}`;
  if (act.type === 'heal') return `heal ${names(act.who)}`.trimEnd();
  if (act.type === 'byHand') return act.isOn ? 'by hand' : 'by itself';
  const whom = 'process' in act ? names([act.process]) : 'from' in act ? names([act.from, act.to]) : `#${act.message}`;
  return [act.type, whom, ...amountOf(act)].join(' ');
}

function amountOf<P extends ProtocolTypes>(
  act: Extract<Occurrence<P>, { readonly type: 'act' }>['act'],
): readonly string[] {
  if (act.type === 'forget') return act.count === undefined ? [act.what] : [act.what, String(act.count)];
  if ('factor' in act) return [`${act.factor}x`];
  if ('share' in act) return [`${Number((act.share * 100).toFixed(6))}%`];
  if ('range' in act) return [`${act.range[0]}us..${act.range[1]}us`];
  return 'by' in act ? [`by ${act.by}us`] : [];
}
