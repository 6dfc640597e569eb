// The name `ensemble` in npm's registry is not ours.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');
const filesIn = (folder) => readdirSync(join(root, folder), { recursive: true }).map((file) => join(folder, file));
const texts = [...readdirSync(root), ...['docs', 'src', 'public', 'scripts'].flatMap(filesIn)]
  .filter((file) => /\.(?:md|txt|json|html|tsx?|mjs)$/.test(file) && !/goldens|\.test\./.test(file))
  .map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }));

const byName = /\b(?:npx|bunx|(?:p?npm|yarn|bun) (?:exec|x|dlx|install|i|add|link))(?: +-[\w=-]+)* +ensemble(?![\w-])/g;
/** `npx --no ensemble` fetches nothing either, but npm then takes options such as `--format` for its own. */
const unsafeIn = (text) => (text.match(byName) ?? []).filter((command) => command !== 'npx --no-install ensemble');

it.each(['npx ensemble run', 'npx -y ensemble', 'npx --no ensemble', 'npm exec -- ensemble', 'npm i -g ensemble@1'])(
  '"%s" counts as unsafe',
  (command) => expect(unsafeIn(command)).toHaveLength(1),
);

it('no document and no text of the product asks the registry for a package named ensemble', () => {
  expect(texts.flatMap(({ file, text }) => unsafeIn(text).map((command) => `${file}: ${command}`))).toEqual([]);
});

it('each installation from git has the option that npm 12 demands', () => {
  const commands = texts.flatMap(({ text }) => text.match(/npm install [^`\n]*git\+[^`\n]*/g) ?? []);
  expect(commands.length).toBeGreaterThan(0);
  expect(commands.filter((command) => !command.includes('--allow-git=root'))).toEqual([]);
});
