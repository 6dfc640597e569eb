// Programs rely on the ids, seeds and fields of an experiment. Its times and outcomes can change with the engine revision.
import { experimentIds } from '../../src/engine/experiments/chart-spec';
import { type Reader, recorderIn } from './make-calls';
import { idsIn, shapeOf } from './outputs';
import type { Call } from './samples';

interface Results {
  readonly format: string;
  readonly version: number;
  readonly id: string;
  readonly rows: readonly { readonly id: string; readonly dots: readonly { readonly seed: number }[] }[];
}

const results: Reader = (output) => {
  const all: Results = JSON.parse(output);
  const { format, version, id, rows } = all;
  return { shape: shapeOf(all), fields: { format, version, id }, items: { rows: rows.map((row) => ({ id: row.id })) } };
};

const seeds: Reader = (output) => {
  const all: Results = JSON.parse(output);
  const rows = all.rows.map(({ id, dots }) => ({ id, dots: dots.map(({ seed }) => ({ seed })) }));
  return { shape: shapeOf(all), fields: { rows } };
};

/** The head, and the row and seed of the first dot. */
const csv: Reader = (output) => ({ words: [/^.*\n[^,]*,[^,]*,/.exec(output)?.[0] ?? output] });
const scenario: Reader = (output) => ({ words: output.match(/^(?:protocol|servers): .*$/gm) ?? [] });

const setups = {
  own: '---\nprotocol: raft\nservers: 3\nconfig: {electionTimeout: 300ms..600ms}\n---\n',
  leaderless: '---\nprotocol: raft\nservers: 3\ntiming: {latency: 5s}\nconfig: {electionTimeout: 1s..2s}\n---\n',
};

export async function makeExperimentCalls(folder: string): Promise<readonly Call[]> {
  const { calls, call, save } = recorderIn(folder);
  const own = save('experiment-setup.txt', setups.own);
  await call('experiment', (output) => ({ ids: idsIn(output) }));
  await call('experiment --format json', (output) => ({ shape: shapeOf(JSON.parse(output)), words: experimentIds }));
  for (const id of experimentIds) await call(`experiment ${id} --runs 1 --format json`, results);
  await call('experiment raft-timeouts --row 150-200 --runs 3 --format json', seeds);
  await call('experiment raft-timeouts --row 150-300 --row 150-200 --runs 2 --format json', seeds);
  await call(`experiment outage --setup ${own} --runs 2 --format json`, seeds);
  await call('experiment outage --setup raft-election --row servers-3 --runs 2 --format json', seeds);
  await call('experiment distance --row raft-1 --runs 2 --format csv --output OUTPUT', csv);
  await call('experiment moment --row 2pc-crash --runs 2 --format csv', csv);
  await call('experiment outage --row raft-kill --runs 2 --format text --language zh-CN');
  await call(`experiment outage --setup ${own} --row servers-5 --seed 7`, scenario);
  const dot = await call('experiment raft-timeouts --row 150-300 --seed 7', scenario);
  await call(`run ${save('experiment-dot.txt', dot)} --format facts`);
  await call(`experiment outage --setup ${save('experiment-leaderless.txt', setups.leaderless)}`);
  return calls;
}
