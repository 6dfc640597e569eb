/** A selector for the elements into which the user types. */
export const textFields = 'input:not([type=checkbox]):not([type=radio]):not([type=range]), textarea, [contenteditable]';
