/** What names a run: in bold, in grey, and in plain letters. The last two can be empty. */
export interface RunHeading {
  readonly name: string;
  readonly variant: string;
  readonly title: string;
}

/** Says nothing twice. A title that names the protocol takes the place of that name. */
export function withoutRepeats({ name, variant, title }: RunHeading): RunHeading {
  const has = (text: string): boolean => title.toLowerCase().includes(text.toLowerCase());
  // “Skeen’s variant” is known by its author.
  const rest = has(/\p{Lu}\p{Ll}+/u.exec(variant)?.[0] ?? variant) ? '' : variant;
  return has(name) ? { name: title, variant: rest, title: '' } : { name, variant: rest, title };
}
