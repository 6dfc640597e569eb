/** The id of a scenario that the menu Cluster or the view Network has made. */
export const resizedId = 'resized-cluster';
