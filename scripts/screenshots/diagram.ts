import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { decode } from './capture';
import { indexedPng } from './indexed-png';
import { openAtEnd } from './scenes';

/** Kills the leader, and returns the PNG that Export saves of Messages, with fewer colours. */
export async function exportDiagram(page: Page): Promise<Buffer> {
  await openAtEnd(page, 'main-job');
  for (const key of ['k', 'End', 'e']) await page.keyboard.press(key);
  await page.getByTestId('export-tab-picture').click();
  await page.getByTestId('export-figure').selectOption('messages');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('export-png').click()]);
  const { rgba, width } = await page.evaluate(decode, { png: readFileSync(await download.path(), 'base64') });
  return indexedPng(Buffer.from(rgba, 'base64'), width);
}
