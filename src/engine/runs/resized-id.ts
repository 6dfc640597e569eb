/** The id of a scenario that the menu Cluster has made. */
export const resizedId = 'resized-cluster';
