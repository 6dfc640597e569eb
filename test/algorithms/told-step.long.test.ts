import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { actorOf } from '../../src/engine/kernel/run';
import { at, toArray } from '../../src/engine/kernel/vector';
import { handlingsFrom } from '../../src/engine/story/handling';
import { decidingRow, listingsOf } from '../../src/engine/story/listing';
import { tell } from '../../src/engine/story/telling';
import { packages } from '../../src/protocols/packages';
import { toldStep } from '../../src/ui/views/algorithm/told-step';
import { runOf, scenariosIn } from './describe-algorithms';

const loaded = await Promise.all(packages.map((each) => each.algorithms?.()));
const algorithms = Object.assign({}, ...loaded.map((each) => each?.algorithms));

function sentencesOf(trace) {
  const { story } = entries.find(({ protocol }) => protocol.id === trace.protocol.id);
  const algorithm = algorithms[trace.protocol.id];
  return toArray(tell(trace, story).scenes).map((scene) => ({
    scene,
    algorithm,
    told: toldStep(algorithm, trace, scene),
  }));
}

function litLine(trace, { algorithm, told }): string {
  const [[, handling]] = handlingsFrom(trace, told.index);
  return (told.line ?? decidingRow(listingsOf(algorithm, handling)).line).id;
}

/** Follows the written values, and not the disk: the steps of a process after the last saved value, up to this one. */
function writersOf(trace, end): readonly number[] {
  const own = toArray(trace.steps).filter((step) => step.index <= end.index && actorOf(step) === actorOf(end));
  const writes = own.flatMap(({ index, effects }) =>
    effects.filter(({ type }) => type === 'persist').map(({ stable }) => ({ index, stable })),
  );
  const saved = own
    .filter(({ occurrence }) => occurrence.event?.kind === 'synced')
    .map(({ occurrence }) => writes.findIndex(({ stable }) => stable === occurrence.event.stable));
  return writes.slice((saved.at(-2) ?? -1) + 1, saved.at(-1) + 1).map(({ index }) => index);
}

it('in every shipped run, a sentence on a finished write shows a step that has made that write', () => {
  let count = 0;
  for (const text of packages.flatMap(({ home }) => scenariosIn(new URL('scenarios/', home)))) {
    const trace = runOf(text);
    for (const sentence of sentencesOf(trace)) {
      const { scene, algorithm, told } = sentence;
      const { kind, step = scene.step, tone } = scene.claim;
      const end = at(trace.steps, step);
      const isOnWrite = tone === 'broken' || (scene.claim.step !== undefined && algorithm.linesOfClaims?.[kind]);
      if (end?.occurrence.event?.kind !== 'synced' || !isOnWrite) continue;
      count++;
      const where = `${kind} at step ${step + 1} of ${text.slice(0, 120)}`;
      // A leader of Paxos Commit counts its own disk, and decides at once.
      if (told.index === step) expect.soft(litLine(trace, sentence), where).toBe('commit.abort');
      else expect.soft(writersOf(trace, end), where).toContain(told.index);
    }
  }
  expect(count).toBeGreaterThan(300);
}, 300_000);

it.each([
  ['raft', 'raft-without-one-vote-a-term', 16, 14, 'vote.grants'],
  ['raft', 'raft-figure-8', 92, 87, 'commit.rule'],
  ['paxos', 'paxos-without-accepting-promises', 55, 51, 'accept.note'],
  ['paxos', 'paxos-commit-without-keeps-promise', 48, 46, 'commit.take.note'],
])('in %s, %s at step %i shows step %i with %s', (folder, id, said, shown, line) => {
  const trace = runOf(
    readFileSync(new URL(`../../src/protocols/${folder}/scenarios/${id}.txt`, import.meta.url), 'utf8'),
  );
  const sentence = sentencesOf(trace).find(({ scene }) => scene.step + 1 === said);
  expect([sentence.told.index + 1, litLine(trace, sentence)]).toEqual([shown, line]);
});
