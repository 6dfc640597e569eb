import { fileURLToPath } from 'node:url';
import { classicScript } from './classic-script.mjs';
import { withNodeBundle } from './node-bundle.mjs';
import { compiledCatalogues } from './vite-catalogues.mjs';
import { scenarioParts } from './vite-scenarios.mjs';

/** @typedef {typeof import('../src/app/shell/render-shells')} ShellRenderer */

const folder = fileURLToPath(new URL('../src/app/shell/', import.meta.url));
const place = '<div id="root">';
const scriptName = 'shell';

/**
 * Renders the start page into index.html, so that users see it before the scripts have loaded. A small script chooses
 * the right version. The scripts of the app load at low priority, so that the first picture appears sooner.
 * @type {() => import('vite').Plugin}
 */
export function shell() {
  return {
    name: 'shell',
    apply: 'build',
    async buildStart() {
      // It must not import other files, because the browser waits for it.
      const source = await classicScript(`${folder}choose-shell.ts`);
      this.emitFile({ type: 'asset', name: `${scriptName}.js`, source });
    },
    transformIndexHtml: {
      order: 'post',
      async handler(html, { bundle }) {
        const script = Object.values(bundle ?? {}).find(
          (file) => file.type === 'asset' && file.names.includes(`${scriptName}.js`),
        );
        if (script === undefined || !html.includes(place)) throw new Error('the page has no place for its shell');
        const shells = await rendered();
        return html
          .replace(place, () => `${place}${lifeless(shells)}`)
          .replaceAll(/<(?=script type="module"|link rel="modulepreload")\w+/g, '$& fetchpriority="low"')
          .replace('<script ', `<script src="./${script.fileName}"></script>$&`)
          .replaceAll(/>\n\s*/g, '>');
      },
    },
  };
}

/**
 * Removes everything that only the live page needs, such as ids and labels. It also removes elements with inline
 * styles, because the content security policy forbids them.
 * @type {(markup: string) => string}
 */
export function lifeless(markup) {
  return (
    markup
      // The sky and the time line change at once.
      .replaceAll(changing, '')
      .replaceAll(/<button\b[^>]* style="[^>]*>.*?<\/button>/g, '')
      .replaceAll(/<div\b[^>]* style="[^>]*><\/div>/g, '')
      .replaceAll(/<(\w+) class="(?:visually-hidden|link-hit)"[^>]*>[^<]*<\/\1>/g, '')
      .replaceAll(/<span\b[^>]* role="tooltip"[^>]*>[^<]*<\/span>/g, '')
      .replaceAll(/><\/(?:path|circle|rect|line|ellipse)>/g, '/>')
      .replaceAll(living, '')
  );
}
/** A picture can contain another one, such as the part of the time line that scrolls. */
const changing =
  /<svg class="story-(?:time|stage"[^>]* aria-hidden)(?:(?!<\/?svg).|<svg(?:(?!<\/?svg).)*<\/svg>)*<\/svg>/g;
const living =
  / (?:data-(?!is-|status|folded|kind|label|shape|client|tabs)[a-z-]+|id|style|role|type|tabindex|title|aria-(?!hidden|disabled|pressed|selected|current)[a-z]+)="[^"]*"/g;

/**
 * The markup needs no styles.
 * @type {() => Promise<string>}
 */
async function rendered() {
  /** @type {import('vite').Plugin} */
  const noStyles = { name: 'no-styles', enforce: 'pre', resolveId: noStyle, load: noStyle };
  const plugins = [noStyles, noBuiltData, noLateParts, scenarioParts(), compiledCatalogues()];
  return withNodeBundle(`${folder}render-shells.tsx`, plugins, async (bundle) => {
    /** @type {ShellRenderer} */
    const { renderShells } = await import(bundle.href);
    return renderShells();
  });
}

/**
 * The first picture loads none of that data.
 * @type {import('vite').Plugin}
 */
const noBuiltData = {
  name: 'no-built-data',
  resolveId: (id) => (id === 'virtual:built' ? '\0no-data' : null),
  load: (id) => (id === '\0no-data' ? 'export default {};' : null),
};

/**
 * Of all that loads on demand, the first picture waits only for its texts.
 * @type {import('vite').Plugin}
 */
const noLateParts = {
  name: 'no-late-parts',
  enforce: 'pre',
  resolveDynamicImport: (id, importer = '') =>
    id.endsWith('.json') || importer.endsWith('load-texts.ts') ? null : { id, external: true },
};

/** @type {(id: string) => string | null} */
const noStyle = (id) => (id === '\0no-style' ? '' : id.endsWith('.css') ? '\0no-style' : null);
