/** A text as one word of a command. */
export const asWord = (text: string): string => (/^[\p{L}\p{N}/._-]+$/u.test(text) ? text : JSON.stringify(text));
