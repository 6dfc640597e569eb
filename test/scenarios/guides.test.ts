import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { answerTo } from '../command-line';

const blockOf = (guide, kind) =>
  readFileSync(`docs/guide/${guide}.md`, 'utf8').split(`\`\`\`${kind}\n`)[1].split('```')[0];

function runExampleOf(guide) {
  const folder = mkdtempSync(join(tmpdir(), 'ensemble-guide-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'example.txt');
  writeFileSync(file, blockOf(guide, 'scenario'));
  return answerTo(['run', file, '--format', 'story']);
}

it('the scenario of the first tour prints what the tour shows', async () => {
  const { status, output } = await runExampleOf('first-tour');
  expect(status).toBe(0);
  expect(output).toContain(blockOf('first-tour', 'text'));
});

it('the commands in the guide to the Workbench meet their expectation', async () => {
  expect((await runExampleOf('workbench')).status).toBe(0);
});
