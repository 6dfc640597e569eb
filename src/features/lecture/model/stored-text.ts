// In a stored lecture, `stored:ID` stands for the data of a picture.

const reference = /(\]\(<?|\]: ?<?)stored:([\da-f]{64})/g;

export const referenceTo = (id: string): string => `stored:${id}`;

export const referencesIn = (text: string): readonly string[] =>
  [...text.matchAll(reference)].flatMap(([, , id]) => id ?? []);

/** The reference to an unknown picture stays, so that an edit does not lose it. */
export const withStoredPictures = (text: string, pictures: ReadonlyMap<string, string>): string =>
  text.replace(reference, (whole, start: string, id: string) => (pictures.has(id) ? start + pictures.get(id) : whole));
