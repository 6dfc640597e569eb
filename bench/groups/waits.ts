import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { copyFolder } from '../../scripts/copy-folder.mjs';
import type { WaitName } from '../cases/waits';
import { atMost, detail, type Figure } from '../figures';
import { median } from '../statistics';
import type { Bench } from './context';

const group = 'what users wait for, in Node';
/** The most that each may take, as a multiple of its time in version 1.0.0. */
const goals: Readonly<Record<WaitName, number>> = {
  'kill, ZooKeeper, 5 servers': 1,
  'kill, ZooKeeper, 25 servers': 0.5,
  'kill, Raft, 5 servers': 1,
  'kill, Raft, 25 servers': 0.5,
  'later kill, ZooKeeper, 5 servers': 1,
  'later kill, ZooKeeper, 25 servers': 1,
  'later kill, Raft, 5 servers': 1,
  'later kill, Raft, 25 servers': 1,
  'a minute of Raft, 5 servers': 1 / 1.7,
  'a minute of Raft, 9 servers': 1 / 1.7,
  'all shipped runs': 1,
  checker: 1,
  'grading 300 students': 0.5,
  'chart, raft-timeouts': 0.5,
  'chart, outage': 0.5,
  'chart, distance': 0.5,
  'chart, moment': 0.5,
  'chart, random-faults': 0.5,
  'jump, p99': 1,
};
const runs = 3;

/** Times each wait in new processes, in turn with the other version if there is one. */
export async function waitFigures(bench: Bench): Promise<readonly Figure[]> {
  const roots = bench.against === undefined ? [bench.root] : [bench.root, withOurBenchmark(bench, bench.against)];
  return Object.entries(goals).map(([name, goal]) => {
    bench.say(name);
    const rounds = Array.from({ length: bench.isQuick ? 1 : runs }, () => roots.map((root) => timeOf(name, root)));
    const [ours, theirs] = roots.map((_, i) => median(rounds.map((round) => round[i])));
    if (theirs === undefined) return { group, name, value: ours, unit: 'ms', goal: null, details: [] };
    const details = [detail('this version', ours, 'ms'), detail('the other', theirs, 'ms')];
    return { group, name, value: ours / theirs, unit: 'times', goal: atMost(goal), details };
  });
}

/** A copy of another checkout, in which the same cases can run. */
function withOurBenchmark({ root, folder }: Bench, other: string): string {
  const copy = join(folder, 'other');
  for (const part of ['src', 'test', 'scripts', 'package.json', 'package-lock.json', 'tsconfig.json'])
    copyFolder(join(other, part), join(copy, part));
  copyFolder(join(root, 'bench'), join(copy, 'bench'));
  symlinkSync(join(other, 'node_modules'), join(copy, 'node_modules'), 'junction');
  return copy;
}

function timeOf(name: string, cwd: string): number {
  const args = ['--expose-gc', '--import=./scripts/register-hooks.mjs', 'bench/cases/waits.ts', name];
  return Number(execFileSync(process.execPath, args, { cwd, encoding: 'utf8' }));
}
