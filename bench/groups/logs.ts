import { spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { assert } from '../../src/engine/kernel/assert';
import { atMost, detail, type Figure } from '../figures';
import type { Bench } from './context';

const session = (stamp: string, i: number): string =>
  `${stamp} [myid:1] - INFO  [CommitProcessor:1:LearnerSessionTracker@116] - Committing global session 0x1000${i.toString(16)}\n`;

/** How long the built command reads a large log, and how much memory it needs for that. */
export async function logFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say('logs');
  const { root, folder } = bench;
  await build({ root, configFile: join(root, 'vite.command.config.ts') });
  const incident = readFileSync(join(root, 'src/features/real-logs/zookeeper/example/zk-a.log'), 'utf8');
  const measure = (megabytes: number, sessions: number) => {
    const file = join(folder, 'large.log');
    writeLog(file, incident, { megabytes, sessions });
    const used = usedFor(root, file);
    rmSync(file);
    return used;
  };
  return [
    { name: 'an incident after every 20,000 lines', sessions: 20_000 },
    { name: 'nothing but incidents', sessions: 0 },
  ].map(({ name, sessions }) => {
    const [usual, larger] = [measure(100, sessions), measure(bench.isQuick ? 100 : 300, sessions)];
    return {
      group: 'ensemble logs, 100 MB, by the wall clock',
      name,
      value: usual.seconds,
      unit: 's',
      goal: atMost(5),
      details: [detail('memory', usual.megabytes, 'MB'), detail('memory for 300 MB', larger.megabytes, 'MB')],
    };
  });
}

/** Repeats a recorded log, each time an hour later, with the lines of client sessions in between. */
function writeLog(
  file: string,
  incident: string,
  { megabytes, sessions }: { megabytes: number; sessions: number },
): void {
  for (let [bytes, hours] = [0, 0]; bytes < megabytes * 1e6; hours++) {
    const hour = new Date(Date.UTC(2026, 0, 1, hours)).toISOString().slice(0, 13).replace('T', ' ');
    const between = Array.from({ length: sessions }, (_, i) => session(`${hour}:59:00,000`, i));
    const text = incident.replace(/^\S+ \d\d(?=:\d\d:)/gm, hour) + between.join('');
    appendFileSync(file, text);
    bytes += text.length;
  }
}

function usedFor(root: string, file: string): { readonly seconds: number; readonly megabytes: number } {
  // On Linux, `maxRSS` would include the memory of this process.
  const report = `data:text/javascript,let most=0;const see=()=>most=Math.max(most,process.memoryUsage.rss());
    setInterval(see,20).unref();process.on("exit",()=>console.error(see()))`;
  const args = ['--import', report, 'lib/ensemble.js', 'logs', file, '--format', 'json'];
  const start = performance.now();
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, stdio: ['ignore', 'ignore', 'pipe'] });
  assert(status === 0, 'the command understands the log');
  return { seconds: (performance.now() - start) / 1000, megabytes: Number(stderr) / 1e6 };
}
