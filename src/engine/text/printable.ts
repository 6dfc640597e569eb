/** Controls, and the marks that reverse the direction of a line. */
const controls = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;

const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/**
 * A text that cannot control a terminal. It keeps tabs and line ends, and writes other controls as `\u001b`. That is an escape of
 * JSON, so a JSON text keeps its value.
 */
export const printable = (text: string): string =>
  text.replace(controls, (control: string, at: number) =>
    control === '\n' || control === '\t' || text.startsWith('\r\n', at) ? control : escaped(control),
  );

/** The same for a text that must stay on its line, such as the name of a student. */
export const printableLine = (text: string): string => text.replace(controls, escaped);
