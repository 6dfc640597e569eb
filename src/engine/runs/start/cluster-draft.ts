import { expectedSentence } from '../../contract/dialect';
import type { ProtocolEntry } from '../../contract/entry';
import { type Answers, type FormField, fieldKey, type SetupForm } from '../../contract/setup-form';
import type { ProtocolTypes } from '../../kernel/protocol';
import type { Problem } from '../../kernel/read-result';
import type { Sentence } from '../../kernel/sentence';
import type { Setup } from '../../kernel/world';
import type { Parts } from '../../scenario/parts';
import { asRead } from '../front-matter-text';

/** A protocol for which the page offers a cluster builder. */
export interface BuildOffer {
  readonly entry: ProtocolEntry;
  readonly form: SetupForm;
}

export const fieldsOf = ({ groups }: SetupForm): readonly FormField[] => groups.flatMap(({ fields }) => fields);

/** The initial answers: the default setup of the protocol. */
export const defaultDraft = (form: SetupForm): Answers =>
  Object.fromEntries(fieldsOf(form).map((field) => [fieldKey(field), field.initial]));

/** The protocol that a query names. */
export const protocolIn = (query: string, ids: readonly string[]): string | undefined =>
  ids.find((id) =>
    query
      .toLowerCase()
      .match(/[\w-]+/g)
      ?.includes(id),
  );

/** The first number in a form is the size of the cluster. */
export function answerOfSize(form: SetupForm, size: number | null): Answers {
  const field = fieldsOf(form).find(({ kind }) => kind === 'number');
  return field && size !== null ? { [fieldKey(field)]: String(size) } : {};
}

export type ReadDraft =
  | {
      readonly ok: true;
      readonly parts: Parts;
      readonly setup: Setup<ProtocolTypes>;
    }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** Turns the answers into a scenario, or reports the mistakes. `base` has the values that the form lacks. */
export function readDraft(
  draft: Answers,
  { entry: { dialect, protocol }, form }: BuildOffer,
  title: Readonly<Record<string, string>>,
  base: Fields = {},
): ReadDraft {
  const read = dialect.readSetup(changedIn(base, draft, form));
  if (!read.ok) return read;
  const fields = { title, protocol: protocol.id, ...dialect.writeSetup(read.value) };
  return {
    ok: true,
    parts: { fields: asRead(fields), firstLine: 1, lines: [] },
    setup: read.value,
  };
}

type Fields = Readonly<Record<string, unknown>>;

/** Puts the answers into the front matter. */
export const changedIn = (base: Fields, draft: Answers, form: SetupForm): Fields =>
  fieldsOf(form).reduce<Fields>((fields, field) => {
    const answer = draft[fieldKey(field)];
    return answer === undefined ? fields : withValue(fields, field.path, valueIn(field, answer));
  }, base);

function withValue(fields: Fields, [key, ...rest]: readonly string[], value: unknown): Fields {
  if (key === undefined) return fields;
  if (rest.length === 0) return { ...fields, [key]: value };
  const inner = fields[key];
  return {
    ...fields,
    [key]: withValue(typeof inner === 'object' && inner !== null ? (inner as Fields) : {}, rest, value),
  };
}

function valueIn({ kind, initial }: FormField, answer: string): string | readonly string[] | undefined {
  const text = answer.trim();
  if (text === '' && initial === '') return undefined;
  if (kind !== 'numbers') return text;
  const list = text
    .replace(/^\[|\]$/g, '')
    .split(/[\s,，、]+/)
    .filter((item) => item !== '');
  return list.length > 1 || text.startsWith('[') ? list : text;
}

/** How many switches are off. */
export const countOff = (fields: readonly FormField[], draft: Answers): number =>
  fields.filter((field) => field.kind === 'switch' && draft[fieldKey(field)] === 'off').length;

/** What the field should contain. */
export const expectedOf = ({ expected }: Problem): Sentence => expectedSentence(expected);
