import type { StepAccount } from '../../contract/annotator';
import type { Instant, ProcessId, StepIndex } from '../../kernel/ids';
import { oncePer } from '../../kernel/once-per';
import type { ProcessEvent, ProtocolTypes } from '../../kernel/protocol';
import type { Step } from '../../kernel/trace';
import { toArray } from '../../kernel/vector';
import { nameIn } from '../../kernel/world';
import type { ExchangeStep, SentMessage } from '../../messages/exchange-types';
import { messageLabel } from '../../story/message-label';
import { ownName } from '../../story/own-name';
import { requestLabel } from '../../story/request-label';
import { actSentence } from './act-sentence';
import { type Block, joined } from './blocks';
import type { ReportedRun } from './reported-run';

/** A step in words, or several that follow each other. */
export interface StepRow {
  readonly first: StepIndex;
  readonly last: StepIndex;
  readonly at: Instant;
  readonly process: ProcessId | null;
  /** Empty if the process only goes on sending. */
  readonly what: string;
  readonly why: string;
  readonly sends: readonly { readonly label: string; readonly to: ProcessId }[];
}

/** Null if the step only chooses what comes next. */
export function stepRow(
  run: ReportedRun,
  step: Step<ProtocolTypes>,
  exchanged: ExchangeStep,
  account: StepAccount | null,
): StepRow | null {
  const { trace, entry, words } = run;
  const { occurrence } = step;
  const cause = account?.tellsEvent ? '' : causeOf(run, step, exchanged);
  if (cause === null) return null;
  const deeds = account?.what ?? entry.portrait.narrate(trace, step, 'cause-first').slice(1);
  return {
    first: step.index,
    last: step.index,
    at: step.at,
    process: exchanged.process,
    what: joined([cause, ...deeds.map((sentence) => words(sentence)), ...unansweredIn(run, step.index)]),
    why:
      occurrence.type === 'lost'
        ? words('export.report.lost', { reason: occurrence.reason, name: nameIn(trace, occurrence.process) })
        : joined((account?.why ?? []).map((sentence) => words(sentence))),
    sends: step.effects.flatMap((effect) =>
      effect.type === 'send' ? { label: labelOf(run, effect.message), to: effect.to } : [],
    ),
  };
}

/** Some protocols send each message in a step of its own. Null if the second row is more than that. */
export function merged(earlier: StepRow, later: StepRow): StepRow | null {
  const goesOn = later.first === earlier.last + 1 && later.process === earlier.process && later.what + later.why === '';
  return goesOn ? { ...earlier, last: later.last, sends: [...earlier.sends, ...later.sends] } : null;
}

export function rowBlock(
  { trace, words }: ReportedRun,
  { first, last, at, process, what, why, sends }: StepRow,
): Block {
  const sent = [...new Set(sends.map(({ label }) => label))].map((label) => {
    const to = sends.filter((send) => send.label === label).map((send) => nameIn(trace, send.to));
    return words('export.report.sent', { label, to });
  });
  const cells = [
    first === last ? `${first + 1}` : `${first + 1}–${last + 1}`,
    (at / 1000).toFixed(1),
    process === null ? '' : nameIn(trace, process),
    what || words('export.report.goesOn'),
    why,
    sent.reduce((all, next) => (all === '' ? next : words('export.report.next', { all, next })), ''),
  ];
  return { type: 'row', cells };
}

const labelOf = ({ trace, entry, words }: ReportedRun, message: ProtocolTypes['message']): string =>
  words(messageLabel(entry.portrait, message, trace.setup));

function causeOf(run: ReportedRun, step: Step<ProtocolTypes>, { sends, arrivals }: ExchangeStep): string | null {
  const { trace, words } = run;
  const { occurrence } = step;
  switch (occurrence.type) {
    case 'act': {
      const sentence = actSentence(run, occurrence.act, step.index);
      const losses = arrivals
        .filter(({ isKept }) => isKept)
        .map(({ send, message }) => lossText(run, send.from, message));
      return sentence && joined([words(sentence), ...losses]);
    }
    case 'boot':
      return words('export.report.boot');
    case 'lost':
      return lossText(run, occurrence.from, { to: occurrence.process, content: occurrence.content });
    case 'event': {
      const { event } = occurrence;
      const isWork = event.kind === 'timer' && trace.protocol.workTimers?.includes(event.timer);
      return isWork && sends.length > 0 ? '' : eventText(run, event, step.verdict === 'ignored');
    }
  }
}

/** A report asks at every step, and few requests are lost. */
const lostRequests = oncePer(({ trace }: ReportedRun) =>
  toArray(trace.head.world.requests).filter(({ outcome }) => outcome?.type === 'lost'),
);

const unansweredIn = (run: ReportedRun, step: StepIndex): readonly string[] =>
  lostRequests(run)
    .filter(({ outcome }) => outcome?.step === step)
    .map(({ id, request }) =>
      run.words('export.report.unanswered', {
        number: String(id + 1),
        request: run.words(requestLabel(run.entry.portrait, request)),
      }),
    );

const lossText = (run: ReportedRun, from: ProcessId, { to, content }: SentMessage): string =>
  run.words('export.report.drop', {
    label: labelOf(run, content),
    from: nameIn(run.trace, from),
    to: nameIn(run.trace, to),
  });

function eventText(run: ReportedRun, event: ProcessEvent<ProtocolTypes>, isIgnored: boolean): string {
  const { trace, entry, words } = run;
  switch (event.kind) {
    case 'message':
      return words('export.report.gets', {
        label: labelOf(run, event.message),
        from: nameIn(trace, event.from),
        isIgnored,
      });
    case 'timer':
      return words('export.report.timer', { timer: ownName(words, entry.portrait, `timer.${event.timer}`) });
    case 'synced':
      return words('export.report.synced');
    case 'request':
      return words('export.report.request', { request: words(requestLabel(entry.portrait, event.request)) });
    case 'connection':
      return words(`export.report.${event.type}`, { peer: nameIn(trace, event.peer) });
  }
}
