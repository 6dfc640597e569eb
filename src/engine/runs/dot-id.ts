/** The id of the scenario behind a dot of an experiment. */
export const dotId = 'experiment-run';
