import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    include: ['{src,test,bench,scripts}/**/*.test.{ts,tsx}'],
    environment: 'node',
    // A new process and module graph for each file would take more time than the tests. So no test may change a module's state.
    isolate: false,
    // By default one core stays idle, which is half of a small machine.
    maxWorkers: '100%',
    // Node imports the modules itself. So `vi.mock` and `import.meta.glob` do not work in unit tests.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // A view can still load a part when its test ends. Vitest then fails to note that import for watch mode, which it
    // ignores itself from Node 22.15 on.
    onUnhandledError: ({ message }) => !message.includes('"ensureModuleGraphEntry" was pending'),
    execArgv: [
      `--import=${new URL('scripts/register-hooks.mjs', import.meta.url)}`,
      // Vitest would run a setup file again for each test file.
      `--import=${new URL('src/cli/provide-texts.ts', import.meta.url)}`,
      '--enable-source-maps',
      // Every protocol makes V8 optimize the kernel again. With less inlining, that takes a fraction of the time.
      '--max-inlined-bytecode-size-cumulative=100',
      // Most worlds are soon garbage. With more room, V8 copies fewer of them.
      '--min-semi-space-size=64',
      '--max-semi-space-size=64',
    ],
    // Long enough for thousands of random runs on a slow machine.
    testTimeout: 240_000,
    hookTimeout: 240_000,
  },
});
