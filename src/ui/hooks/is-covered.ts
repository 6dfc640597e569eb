/** Whether a dialog or a menu is open. The run waits behind it. */
export const isCovered = (document: Pick<Document, 'querySelector'>): boolean =>
  document.querySelector(':modal, .acts') !== null;
