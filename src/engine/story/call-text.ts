import { type Call, callsIn } from '../kernel/code';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { Trace } from '../kernel/trace';
import { slice } from '../kernel/vector';

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const fieldsText = (record: object): string =>
  Object.entries(record)
    .map(([name, value]) => `${name}: ${valueText(value)}`)
    .join(', ');

/** A JSON value for people. A list of like objects, such as a log, names their fields only once. */
export function valueText(value: unknown): string {
  if (isRecord(value)) return `{${fieldsText(value)}}`;
  if (!Array.isArray(value)) return JSON.stringify(value);
  const [names, ...others] = new Set(value.map((each) => (isRecord(each) ? Object.keys(each).join(', ') : '')));
  if (!names || others.length > 0 || value.length < 2) return `[${value.map(valueText).join(', ')}]`;
  return `[(${names}): ${value.map((each) => `(${Object.values(each).map(valueText).join(', ')})`).join(' ')}]`;
}

/** All that can be said about a function that we do not know: both answers, and the input. */
export const callSentences = ({ rule, input, yours, shipped, differs }: Call): readonly Sentence[] => [
  { id: 'own-rule.call', values: { rule, differs } },
  { id: 'own-rule.call.answers', values: { yours: valueText(yours), shipped: valueText(shipped) } },
  { id: 'own-rule.call.input', values: { input: fieldsText(input) } },
];

/** The last call up to a step that has answered differently, or else the last one. */
export function lastCallSentences({ steps }: Trace<ProtocolTypes>, step: number): readonly Sentence[] {
  const calls = [...slice(steps, 0, step + 1)].flatMap(callsIn);
  const call = calls.findLast(({ differs }) => differs) ?? calls.at(-1);
  return call ? callSentences(call) : [{ id: 'own-rule.call.none', values: {} }];
}
