// `npm run release` adds what the present commit makes to `test/released`. Every later version must open it.
import { execFileSync, execSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { copyFolder } from './copy-folder.mjs';
import { releasedFolder } from './release/samples';

const git = (...args: readonly string[]): string => execFileSync('git', args, { encoding: 'utf8' }).trimEnd();

function refuse(reason: string): never {
  console.error(reason);
  process.exit(1);
}

function requireCleanTree(advice: string): void {
  const changes = git('status', '--porcelain');
  if (changes !== '') refuse(`${advice}\n${changes}`);
}

const commit = git('rev-parse', 'HEAD').slice(0, 8);
const target = relative('.', join(releasedFolder, commit));
if (existsSync(target)) refuse(`${target} exists already. The samples of a release are never made again.`);
requireCleanTree('A release must be a commit. Commit or remove these changes first:');
execSync('npm run --silent archive', { stdio: 'inherit' });
requireCleanTree('The archive has changed, and the release must contain it. Commit it, then run this command again:');

// A zip has the local time of its files.
process.env.TZ = 'UTC';

// After a failure, half a folder would look like a release.
const draft = mkdtempSync(join(tmpdir(), 'ensemble-release-'));
try {
  mkdirSync(join(draft, 'files'));
  await (await import('./release/write-samples')).writeSamples(draft, commit);
  copyFolder(draft, target);
} finally {
  rmSync(draft, { recursive: true });
}
console.log(`Wrote ${target}. Run npm run test:released, then commit it. No other test needs to run again.`);
