import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';

/** The commands of npm that run `prepare` after they have installed the dependencies of a checkout. */
const installing = ['ci', 'install', 'install-test', 'install-ci-test'];

/**
 * Whether `prepare` runs for a package that somebody will use. If in doubt, it does.
 * @type {(env: Readonly<Record<string, string | undefined>>, root: string) => boolean}
 */
export function needsBuild(env, root) {
  const { npm_command: command = '', npm_config_local_prefix: project, npm_config_global: global } = env;
  // In a checkout, npx links the project into its cache, which runs `prepare`.
  if (command === 'exec') return !['lib/ensemble.js', 'dist/index.html'].every((file) => existsSync(join(root, file)));
  const isOwnProject = project !== undefined && realpathSync(project) === realpathSync(root);
  return !(installing.includes(command) && isOwnProject && global !== 'true');
}
