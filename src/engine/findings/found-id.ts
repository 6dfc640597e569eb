/** The id of the scenario of a run that the checker has found. The id of a run next to it begins alike. */
export const foundId = 'found';
/** That of a second run, which its processes cannot tell from the first. */
export const alikeId = 'found-alike';
