type Fields = Readonly<Record<string, unknown>>;

export function frontMatterText(fields: Fields): string {
  return ['---', ...mapLines(fields, ''), '---', ''].join('\n');
}

/** The same data after a round trip: every scalar becomes a text. */
export const asRead = (fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, asReadValue(value)]));

function asReadValue(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(asReadValue);
  return isMap(value) ? asRead(value) : String(value);
}

function mapLines(fields: Fields, indent: string): readonly string[] {
  return Object.entries(fields).flatMap(([key, value]) => {
    if (isMap(value)) return [`${indent}${scalar(key)}:`, ...mapLines(value, `${indent}  `)];
    return [`${indent}${scalar(key)}: ${inline(value)}`];
  });
}

/** A value on one line. */
export function inline(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inline).join(', ')}]`;
  if (isMap(value))
    return `{ ${Object.entries(value)
      .map(([key, item]) => `${scalar(key)}: ${inline(item)}`)
      .join(', ')} }`;
  return scalar(String(value));
}

/** Quotes every text that YAML might read as something else. JSON strings are valid YAML. */
const scalar = (text: string): string => (/^[A-Za-z0-9_][A-Za-z0-9_./-]*$/.test(text) ? text : JSON.stringify(text));

const isMap = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value);
