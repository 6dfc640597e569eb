// `npm run screenshots` builds the page and takes the pictures in `docs/images`. `-- NAME...` takes only those.
import { writeFileSync } from 'node:fs';
import { withPage } from './release/with-page';
import { capture } from './screenshots/capture';
import { scenes } from './screenshots/scenes';

const names = process.argv.slice(2);
const unknown = names.find((name) => !Object.hasOwn(scenes, name));
if (unknown !== undefined) {
  console.error(`There is no screenshot "${unknown}". Choose from: ${Object.keys(scenes).join(', ')}`);
  process.exit(2);
}

await withPage(async (visit) => {
  for (const [name, scene] of Object.entries(scenes)) {
    if (names.length > 0 && !names.includes(name)) continue;
    const file = `docs/images/${name}.png`;
    const image = await visit((page) => capture(page, scene));
    writeFileSync(file, image);
    console.log(`${file}  ${Math.round(image.length / 1000)} kB`);
  }
});
