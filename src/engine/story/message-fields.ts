import type { ProtocolEntry } from '../contract/entry';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';

export interface MessageField {
  readonly name: string;
  readonly value: string;
}

/** All fields of a message, in the order of the paper. Names and values are the same in every language. */
export function fieldsOfMessage(
  { story, portrait }: Pick<ProtocolEntry, 'story' | 'portrait'>,
  message: ProtocolTypes['message'],
  setup: Setup<ProtocolTypes>,
): readonly MessageField[] {
  const { type: _, ...fields } = story.fields?.(message, setup) ?? portrait.message(message, setup).fields;
  return Object.entries(fields).map(([name, value]) => ({ name, value: textOf(value) }));
}

/** A message can carry a whole log. */
const mostItems = 8;

function textOf(value: Facts[string]): string {
  const items = [value ?? []].flat();
  const rest = items.length > mostItems ? ` +${items.length - mostItems}` : '';
  return items.slice(0, mostItems).join(', ') + rest || '–';
}
