/** A class does not get through more. */
export const mostTasks = 200;
