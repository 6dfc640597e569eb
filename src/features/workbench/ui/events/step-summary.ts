import type { Portrait } from '../../../../engine/contract/describe';
import type { Act } from '../../../../engine/kernel/act';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { ProcessEvent, ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Occurrence, Step } from '../../../../engine/kernel/trace';
import type { Setup } from '../../../../engine/kernel/world';

/** The kind of a step. It selects the icon and the text. */
type StepKind = 'act' | 'boot' | 'message' | 'timer' | 'disk' | 'request' | 'connection';

/** A step, short enough for a row of a list. Other modules turn it into text. */
export interface StepSummary {
  readonly kind: StepKind;
  /** The filter family: the family of a message, or else the kind. */
  readonly family: string;
  /** The process of the step. Null for an act that is not about a single process. */
  readonly process: ProcessId | null;
  /** The other end, if there is one. */
  readonly from: ProcessId | null;
  /** The protocol's name for the message, timer or channel. For an act, the command. */
  readonly name: string;
  /** The text after the name: the zxid of a message, or the result of a connection. */
  readonly label: string;
  /** What people read instead of the name and the label of a message. */
  readonly wording?: Sentence | undefined;
}

export interface SummaryTools {
  readonly portrait: Pick<Portrait<ProtocolTypes>, 'message' | 'label' | 'request' | 'quiet'>;
  readonly setup: Setup<ProtocolTypes>;
  commandOf(act: Act<ProtocolTypes>): string;
}

export function summarize(step: Step<ProtocolTypes>, tools: SummaryTools): StepSummary {
  const summary = summaryOf(step.occurrence, tools);
  const beat = summary.kind === 'timer' ? quietFamilyOf(step, tools) : null;
  return { ...summary, family: beat ?? summary.family };
}

/** The family of a heartbeat timer. Such a timer only sends messages of one quiet family, and starts again. */
function quietFamilyOf({ effects }: Step<ProtocolTypes>, { portrait, setup }: SummaryTools): string | null {
  const families = effects.flatMap((effect) =>
    effect.type === 'send' ? [portrait.message(effect.message, setup).family] : [],
  );
  const isBeat = effects.every((effect) => effect.type === 'send' || effect.type === 'startTimer');
  const [family] = families;
  if (!isBeat || family === undefined || !portrait.quiet.includes(family)) return null;
  return families.every((each) => each === family) ? family : null;
}

function summaryOf(occurrence: Occurrence<ProtocolTypes>, tools: SummaryTools): StepSummary {
  switch (occurrence.type) {
    case 'act': {
      const { act } = occurrence;
      return { kind: 'act', family: 'act', ...endsOfAct(act), name: tools.commandOf(act), label: '' };
    }
    case 'boot':
      return { kind: 'boot', family: 'boot', process: occurrence.process, from: null, name: '', label: '' };
    case 'event':
      return { process: occurrence.process, ...eventPart(occurrence.event, tools) };
    case 'lost':
      return { process: occurrence.process, ...messagePart(occurrence.from, occurrence.content, tools) };
  }
}

function eventPart(event: ProcessEvent<ProtocolTypes>, tools: SummaryTools): Omit<StepSummary, 'process'> {
  switch (event.kind) {
    case 'message':
      return messagePart(event.from, event.message, tools);
    case 'request':
      return { kind: 'request', family: 'client', from: null, name: tools.portrait.request(event.request), label: '' };
    case 'synced':
      return { kind: 'disk', family: 'disk', from: null, name: '', label: '' };
    case 'connection':
      return { kind: 'connection', family: 'connection', from: event.peer, name: event.channel, label: event.type };
    case 'timer':
      return { kind: 'timer', family: 'timer', from: null, name: event.timer, label: '' };
  }
}

function messagePart(
  from: ProcessId,
  message: { readonly type: string },
  { portrait, setup }: SummaryTools,
): Omit<StepSummary, 'process'> {
  const { family, name, label } = portrait.message(message, setup);
  return { kind: 'message', family, from, name, label, wording: portrait.label?.(message, setup) };
}

/** The process of an act, or both ends of its link. Empty for an act on a message or on all processes. */
function endsOfAct(act: Act<ProtocolTypes>): Pick<StepSummary, 'process' | 'from'> {
  if ('process' in act) return { process: act.process, from: null };
  return 'from' in act ? { process: act.to, from: act.from } : { process: null, from: null };
}
