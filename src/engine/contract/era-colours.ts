/** How many colours the page has for epochs, terms and ballots. */
export const eraColours = 5;

/** Each epoch or term has the next colour, and after the last one the first. */
export const usualColour = (era: number): number => ((era - 1) % eraColours) + 1;
