/** The path that the user has last clicked on the stage. The dialog with the tree opens there. */
export const clickedZnode = { path: '/' };
