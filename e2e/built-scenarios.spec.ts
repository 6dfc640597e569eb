import { readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { moduleOf } from '../scripts/vite-scenarios.mjs';
import { cutScenario } from '../src/scenario/front-matter';

// The build moves their translations in the minified code.
test('the built scenarios have exactly the texts of their files', async () => {
  const chunks = readdirSync('dist/assets').filter((file) => file.startsWith('scenarios-'));
  const modules = await Promise.all(chunks.map((file) => import(pathToFileURL(`dist/assets/${file}`).href)));
  const built = modules.flatMap(({ scenarios }) => Object.values(scenarios));
  const codes = new Set(built.map((parts) => `export default ${JSON.stringify(parts)};`));
  const files = readdirSync('src/protocols', { recursive: true, encoding: 'utf8' }).filter((file) =>
    /^[\w-]+.scenarios.[\w-]+\.txt$/.test(file),
  );
  const codeOf = (file: string) => moduleOf(cutScenario({ file, text: readFileSync(`src/protocols/${file}`, 'utf8') }));
  expect(files).toHaveLength(built.length);
  expect(files.filter((file) => !codes.has(codeOf(file)))).toEqual([]);
});
