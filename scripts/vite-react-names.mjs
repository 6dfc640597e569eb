import { createRequire } from 'node:module';

const prefix = '\0named:';
const packages = ['react', 'react/jsx-runtime'];

/**
 * A module that exports each of these names of a package. The bundler drops the unused ones.
 * @type {(from: string, names: readonly string[]) => string}
 */
const namesOf = (from, names) =>
  [
    `import all from '${from}';`,
    'const part = (name) => all[name];',
    // The two differ only in the warnings of a development build.
    ...names.map((name) =>
      name === 'jsxs' ? 'export { jsx as jsxs };' : `export const ${name} = /* @__PURE__ */ part('${name}');`,
    ),
  ].join('\n');

/**
 * React is a CommonJS package, so each call would be built as `(0, react.useMemo)(…)`. With real exports, it gets a short name.
 * @type {() => import('vite').Plugin}
 */
export const reactNames = () => ({
  name: 'react-names',
  apply: 'build',
  enforce: 'pre',
  resolveId: (id, importer = '') => (packages.includes(id) && /\.tsx?$/.test(importer) ? prefix + id : null),
  load(id) {
    const from = id.slice(prefix.length);
    return id.startsWith(prefix) ? namesOf(from, Object.keys(createRequire(import.meta.url)(from))) : null;
  },
});
