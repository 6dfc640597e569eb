import module from 'node:module';

// Node 26 deprecates `register`. Its successor is missing in Node 20, and in Node 22 before 22.15.
if (Number.parseInt(process.versions.node, 10) >= 26)
  Reflect.get(module, 'registerHooks')(await import('./typescript-hooks.mjs'));
else module.register('./typescript-hooks.mjs', import.meta.url);
