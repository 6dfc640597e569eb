import type { Note } from '../lesson';

/** A line of a deck, with its number in the user's file. Its code, formulas and comments are masked. */
export interface DeckLine {
  readonly text: string;
  readonly line: number;
  /** Whether it is inside a fence. */
  readonly isCode?: boolean;
}

/** What the steps of one conversion share. */
export interface Conversion {
  /** A placeholder, which no step changes. */
  mask(text: string): string;
  unmask(text: string): string;
  /** Only the first note about the layout is kept. */
  note(about: Note['about'], line: number, found: string): void;
}

/** Unicode reserves these two characters for the internal use of programs. */
const placeholder = /\uFDD0(\d+)\uFDD1/g;

export function createMasks(): Pick<Conversion, 'mask' | 'unmask'> {
  const texts: string[] = [];
  const unmask = (text: string): string => text.replace(placeholder, (_, i: string) => texts[Number(i)] ?? '');
  return { mask: (text) => `\uFDD0${texts.push(unmask(text)) - 1}\uFDD1`, unmask };
}

export const placeholdersIn = (text: string): readonly string[] => text.match(placeholder) ?? [];

export const indentOf = (text: string): number => text.length - text.trimStart().length;

export const isItem = (text: string): boolean => /^\s*(?:[-+*]|\d+[.)])\s/.test(text);

/** The lines as one comment, which only the speaker sees. */
export function asComment(lines: readonly DeckLine[], { mask, unmask }: Conversion): readonly DeckLine[] {
  const words = unmask(lines.map(({ text }) => text).join('\n'))
    .replace(/<!--((?:(?!<!--).)*?)-->/gs, '$1')
    .replaceAll('-->', '→')
    .trim();
  const line = lines[0]?.line ?? 0;
  return words === '' ? [] : ['', mask(`<!-- ${words} -->`), ''].map((text) => ({ text, line }));
}
