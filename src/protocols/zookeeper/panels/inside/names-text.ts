/** "S1, S2 +3" if there are more than `most` names. */
export const namesText = (names: readonly string[], most: number): string =>
  names.slice(0, most).join(', ') + (names.length > most ? ` +${names.length - most}` : '');
