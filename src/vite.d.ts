/** A scenario, cut by `scripts/vite-scenarios.mjs`. */
declare module '*.txt?parts' {
  const parts: import('./engine/scenario/parts').Parts;
  export default parts;
}

/** The questions and background pages of all protocols, such as `raft/questions/repair.txt` (`scripts/vite-scenarios.mjs`). */
declare module 'virtual:study-files' {
  const files: Readonly<Record<string, import('./engine/scenario/parts').Parts>>;
  export default files;
}

/** For the id of each shipped scenario, the name of its package (`scripts/vite-scenarios.mjs`). */
declare module 'virtual:scenario-homes' {
  const homes: ReadonlyMap<string, string>;
  export default homes;
}

/** The first protocol of the course, and its first scenario. They are in the page's first file (`scripts/vite-scenarios.mjs`). */
declare module 'virtual:first-protocol' {
  export const entries: readonly import('./engine/contract/entry').ProtocolEntry[];
  export const files: import('./protocols/package').ProtocolFiles;
  export const parts: import('./engine/scenario/parts').Parts;
}

/** A loader for each file that the build makes (`scripts/vite-built.mjs`). */
declare module 'virtual:built' {
  type Files = import('./app/built/built-files').BuiltFiles;
  const loaders: { readonly [Name in keyof Files]: () => Promise<{ readonly default: Files[Name] }> };
  export default loaders;
}

declare module 'virtual:built/figures' {
  const heads: import('./app/built/built-files').BuiltFiles['figures'];
  export default heads;
}

declare module 'virtual:built/outline' {
  const outline: import('./app/built/built-files').BuiltFiles['outline'];
  export default outline;
}

interface ImportMetaEnv {
  /** Relative to the page, with a slash at its end (`scripts/vite-pdfjs.mjs`). */
  readonly PDFJS_FOLDER: string;
}
