/** Whether the entrance should open with the list of all runs, and not with its questions. */
export const browsing = { isWanted: false };
