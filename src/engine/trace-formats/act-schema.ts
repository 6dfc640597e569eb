import * as v from 'valibot';
import { duration, messageId, processId } from '../kernel/ids';
import { runLimits, wasFactor } from '../kernel/limits';
import { mostForgotten } from '../kernel/losses';
import { traceLimits } from './limits';

// Each message is the id of a text and the value of `what`.
const numberIn = (from: number, to: number) => `import.expected.wholeNumber ${from}..${to}`;
export const whole = (from: number, to: number) =>
  v.pipe(
    v.number(numberIn(from, to)),
    v.safeInteger(numberIn(from, to)),
    v.minValue(from, numberIn(from, to)),
    v.maxValue(to, numberIn(from, to)),
  );
export const object = <T extends v.ObjectEntries>(entries: T) =>
  v.strictObject(entries, `import.expected.keys ${Object.keys(entries).join(', ')}`);
export const text = v.string('import.expected.text');
export const list = 'import.expected.list';

const process = v.pipe(whole(0, Number.MAX_SAFE_INTEGER), v.transform(processId));
const named = v.pipe(
  v.array(process, list),
  v.maxLength(traceLimits.named, `import.expected.atMost ${traceLimits.named}`),
);
const message = v.pipe(whole(0, Number.MAX_SAFE_INTEGER), v.transform(messageId));
const span = v.pipe(whole(0, traceLimits.span), v.transform(duration));
const inOrder = 'import.expected.range';
const range = v.pipe(
  v.strictTuple([span, span], inOrder),
  v.check(([low, high]) => low <= high, inOrder),
);
const factors = `import.expected.factor ${runLimits.factor.from}..${runLimits.factor.to}`;
// The kernel refuses a tiny factor, except in an old run.
const factor = v.pipe(v.number(factors), v.check(wasFactor, factors));
const shares = 'import.expected.share';
const share = v.pipe(v.number(shares), v.minValue(0, shares), v.ltValue(1, shares));
const link = { from: process, to: process };

const onProcess = ['crash', 'die', 'pause', 'resume', 'wipe'] as const;
const onMessage = ['drop', 'duplicate', 'deliverNow'] as const;
const others = 'forget, partition, cut, heal, delay, latency, loss, slowLink, slowDisk, skew, timer, byHand, request';

/** All acts of the kernel. `request` is the form in which a client request is saved. */
export const actSchema = <R extends v.GenericSchema>(request: R) =>
  v.variant(
    'type',
    [
      object({ type: v.literal('start'), process, voters: v.exactOptional(named) }),
      object({ type: v.picklist(onProcess), process }),
      object({ type: v.literal('forget'), process, what: text, count: v.exactOptional(whole(1, mostForgotten)) }),
      object({
        type: v.literal('partition'),
        groups: v.pipe(
          v.array(named, list),
          v.maxLength(traceLimits.named, `import.expected.atMost ${traceLimits.named}`),
        ),
        heals: v.exactOptional(v.literal(true)),
      }),
      object({ type: v.literal('cut'), ...link, bothWays: v.boolean('import.expected.boolean') }),
      object({ type: v.literal('heal'), who: named }),
      object({ type: v.picklist(onMessage), message }),
      object({ type: v.literal('delay'), message, by: whole(1, traceLimits.span) }),
      object({ type: v.literal('latency'), ...link, range }),
      object({ type: v.literal('loss'), ...link, share }),
      object({ type: v.literal('slowLink'), ...link, factor }),
      object({ type: v.picklist(['slowDisk', 'skew']), process, factor }),
      object({ type: v.literal('timer'), process, timer: text, after: span }),
      object({ type: v.literal('byHand'), isOn: v.boolean('import.expected.boolean') }),
      object({ type: v.literal('request'), process, request, isAdded: v.exactOptional(v.literal(true)) }),
    ],
    `import.expected.oneOf ${['start', ...onProcess, ...onMessage].join(', ')}, ${others}`,
  );
