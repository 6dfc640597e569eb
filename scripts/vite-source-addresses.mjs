import { resolve } from 'node:path';

/**
 * A bundle for Node reads its data from the folders of the sources. So `import.meta.url` must remain that of the source.
 * `addressOf` gives the URL of a source file, which can be relative to the folder of the bundle.
 * @type {(addressOf: (file: string, outDir: string) => string) => import('vite').Plugin}
 */
export function sourceAddresses(addressOf) {
  return {
    name: 'source-addresses',
    transform: {
      filter: { id: { exclude: /[/\\]node_modules[/\\]|^\0/ }, code: 'import.meta.url' },
      handler(code, id) {
        const { root, build } = this.environment.config;
        const source = JSON.stringify(addressOf(id, resolve(root, build.outDir)));
        return code.replaceAll('import.meta.url', () => `new URL(${source}, import.meta.url).href`);
      },
    },
  };
}
