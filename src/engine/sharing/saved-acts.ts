import * as v from 'valibot';
import type { Dialect } from '../contract/dialect';
import type { Act } from '../kernel/act';
import type { Instant, StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { tokenize } from '../scenario/tokens';
import { actSchema } from '../trace-formats/act-schema';
import { limits } from './limits';

type AnyAct = Act<ProtocolTypes>;

/**
 * An act in few characters: the number of steps since the act before it (or the fork), the microseconds after the last
 * of these steps, the kind, and the fields. A request is a text of its dialect.
 */
export type SavedAct = readonly [stepsBefore: number, later: number, kind: number, ...fields: readonly unknown[]];

/** Never reuse a number: old links still contain it. */
const kinds: { readonly [T in AnyAct['type']]: readonly [kind: number, ...fields: readonly string[]] } = {
  start: [0, 'process'],
  crash: [1, 'process'],
  die: [2, 'process'],
  pause: [3, 'process'],
  resume: [4, 'process'],
  wipe: [5, 'process'],
  partition: [6, 'groups'],
  cut: [7, 'from', 'to', 'bothWays'],
  heal: [8, 'who'],
  drop: [9, 'message'],
  duplicate: [10, 'message'],
  deliverNow: [11, 'message'],
  delay: [12, 'message', 'by'],
  latency: [13, 'from', 'to', 'range'],
  loss: [14, 'from', 'to', 'share'],
  slowLink: [15, 'from', 'to', 'factor'],
  slowDisk: [16, 'process', 'factor'],
  skew: [17, 'process', 'factor'],
  request: [18, 'process', 'request'],
  timer: [19, 'process', 'timer', 'after'],
  byHand: [22, 'isOn'],
  forget: [24, 'process', 'what'],
};

export const actTypes: readonly string[] = Object.keys(kinds);

/** The kind of a request that the page added. */
const addedRequest = 20;
/** The kind of a partition that also heals. */
const regrouping = 21;
/** A start with a list of voters has one more field. */
const startWithVoters = [23, 'process', 'voters'] as const;
/** So has the loss of several entries. */
const forgetSeveral = [25, 'process', 'what', 'count'] as const;

const anAct = actSchema(v.string());

export interface PlacedAct {
  readonly act: AnyAct;
  readonly step: StepIndex;
  readonly at: Instant;
}

/** Saves an act. `before` is the position from which it counts steps, and `now` the instant of the last step. */
export function saveAct(
  { act, step, at }: PlacedAct,
  since: { readonly before: number; readonly now: number },
  { writeRequest }: Pick<Dialect<ProtocolTypes>, 'writeRequest'>,
): SavedAct {
  const longer = act.type === 'start' && act.voters ? startWithVoters : 'count' in act ? forgetSeveral : null;
  const [kind, ...names] = longer ?? kinds[act.type];
  const written: Readonly<Record<string, unknown>> =
    act.type === 'request' ? { ...act, request: writeRequest(act.request) } : { ...act };
  const isAdded = act.type === 'request' && act.isAdded === true;
  const heals = act.type === 'partition' && act.heals === true;
  const number = isAdded ? addedRequest : heals ? regrouping : kind;
  return [step - since.before, at - since.now, number, ...names.map((name) => written[name])];
}

/** Reads a saved act. Null if it is not valid. */
export function readAct(
  [, , kind, ...fields]: SavedAct,
  dialect: Pick<Dialect<ProtocolTypes>, 'readRequest'>,
): AnyAct | null {
  const isAdded = kind === addedRequest;
  const heals = kind === regrouping;
  const plain = isAdded ? kinds.request[0] : heals ? kinds.partition[0] : kind;
  const longer = [
    ['start', startWithVoters],
    ['forget', forgetSeveral],
  ] as const;
  const type = [...Object.entries(kinds), ...longer].find(([, [number]]) => number === plain);
  if (type === undefined) return null;
  const [name, [, ...names]] = type;
  if (names.length !== fields.length) return null;
  const entries = names.map((field, i) => [field, fields[i]] as const);
  const read = v.safeParse(anAct, {
    type: name,
    ...Object.fromEntries(entries),
    ...(isAdded && { isAdded }),
    ...(heals && { heals }),
  });
  if (!read.success) return null;
  const act = read.output;
  return act.type === 'request' ? readRequestAct(act, act.request, dialect) : act;
}

function readRequestAct(
  act: Extract<AnyAct, { readonly type: 'request' }>,
  text: string,
  { readRequest }: Pick<Dialect<ProtocolTypes>, 'readRequest'>,
): AnyAct | null {
  const words = tokenize(text);
  if (!words.ok) return null;
  const request = readRequest(words.tokens.map((token) => token.text));
  return request.ok ? { ...act, request: request.value } : null;
}

/** Checks only the shape of an act. `readAct` also needs the protocol. */
export const savedAct = v.custom<SavedAct>((value) => v.is(actTuple, value));
const position = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(limits.steps));
const actTuple = v.tupleWithRest(
  [position, v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(limits.instant)), position],
  v.unknown(),
);
