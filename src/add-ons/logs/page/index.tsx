import type { AddOn } from '../../../app/add-ons';
import { MissingDialog } from '../../../app/missing-dialog';
import { late } from '../../../views/late/late';
import { tool } from '../tool';
import { attachLogPaste, openAsLogs, openLogs } from './log-files';

const Dialog = late(async (page) => {
  const [{ LogsDialog }, { loadLogTexts }] = await Promise.all([import('./logs-dialog'), import('./texts')]);
  await loadLogTexts(page.getState().language);
  return LogsDialog;
}, MissingDialog);

export const addOn: AddOn = {
  dialog: { ...tool, group: null, component: ({ registry }) => <Dialog registry={registry} /> },
  tabId: 'check.logs.tab',
  hash: '#logs',
  // The recorded logs that ship with the page show what this lesson teaches.
  offer: { lesson: 'the-leader-dies', labelId: 'check.logs.afterLesson', open: (page) => openLogs(page, 'example') },
  takeFiles: openAsLogs,
  listen: attachLogPaste,
};
