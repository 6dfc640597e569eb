import { execFileSync } from 'node:child_process';
import { npmCall } from '../../scripts/dependencies.mjs';
import { atMost, detail, type Figure } from '../figures';
import type { Bench } from './context';

/** How long `npm run build` takes. The type check reads the same sources, so the ratio depends little on the machine. */
export async function buildFigures({ root, against, say }: Bench): Promise<readonly Figure[]> {
  say('build');
  const [build, check] = [secondsOf('build', root), secondsOf('typecheck', root)];
  const details = [detail('build', build, 's'), detail('type check', check, 's')];
  const group = 'npm run build, by the wall clock';
  const own = {
    group,
    name: 'as a multiple of npm run typecheck',
    value: build / check,
    unit: '',
    goal: null,
    details,
  };
  if (against === undefined) return [own];
  const value = build / secondsOf('build', against);
  return [own, { group, name: 'against the other version', value, unit: 'times', goal: atMost(1.2), details: [] }];
}

function secondsOf(script: string, cwd: string): number {
  const { command, args, shell } = npmCall(['run', '--silent', script]);
  const start = performance.now();
  execFileSync(command, args, { cwd, shell, stdio: 'ignore' });
  return (performance.now() - start) / 1000;
}
