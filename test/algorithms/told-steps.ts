import { entries } from '../../src/cli/entries';
import { actorOf } from '../../src/engine/kernel/run';
import { at, toArray } from '../../src/engine/kernel/vector';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { handlingsFrom } from '../../src/engine/story/handling';
import { decidingRow, listingsOf } from '../../src/engine/story/listing';
import { tell } from '../../src/engine/story/telling';
import { packages } from '../../src/protocols/packages';
import { toldStep } from '../../src/ui/views/algorithm/told-step';

const loaded = await Promise.all(packages.map((each) => each.parts.algorithms?.()));
const algorithms = Object.assign({}, ...loaded.map((each) => each?.algorithms));

export function sentencesOf(trace: AnyTrace) {
  const { story } = entries.find(({ protocol }) => protocol.id === trace.protocol.id);
  const algorithm = algorithms[trace.protocol.id];
  if (algorithm === undefined) return [];
  return toArray(tell(trace, story).scenes).map((scene) => ({
    scene,
    algorithm,
    told: toldStep(algorithm, trace, scene),
  }));
}

export function litLine(trace: AnyTrace, { algorithm, told }): string {
  const [[, handling]] = handlingsFrom(trace, told.index);
  return (told.line ?? decidingRow(listingsOf(algorithm, handling)).line).id;
}

/** Follows the written values, and not the disk: the steps of a process after the last saved value, up to this one. */
function writersOf(trace: AnyTrace, end): readonly number[] {
  const own = toArray(trace.steps).filter((step) => step.index <= end.index && actorOf(step) === actorOf(end));
  const writes = own.flatMap(({ index, effects }) =>
    effects.filter(({ type }) => type === 'persist').map(({ stable }) => ({ index, stable })),
  );
  const saved = own
    .filter(({ occurrence }) => occurrence.event?.kind === 'synced')
    .map(({ occurrence }) => writes.findIndex(({ stable }) => stable === occurrence.event.stable));
  return writes.slice((saved.at(-2) ?? -1) + 1, saved.at(-1) + 1).map(({ index }) => index);
}

/** A sentence on a finished write must show a step that has made that write. */
export function problemsOfToldSteps(trace: AnyTrace): readonly string[] {
  return sentencesOf(trace).flatMap((sentence) => {
    const { scene, algorithm, told } = sentence;
    const { kind, step = scene.step, tone } = scene.claim;
    const end = at(trace.steps, step);
    const isOnWrite = tone === 'broken' || (scene.claim.step !== undefined && algorithm.linesOfClaims?.[kind]);
    if (end?.occurrence.event?.kind !== 'synced' || !isOnWrite) return [];
    // A leader of Paxos Commit and the only voter of Raft count their own disks, and decide at once.
    const atOnce = ['commit.abort', 'voted.majority', 'commit.rule'];
    const isRight =
      told.index === step ? atOnce.includes(litLine(trace, sentence)) : writersOf(trace, end).includes(told.index);
    return isRight ? [] : `${kind} at step ${step + 1} shows step ${told.index + 1}`;
  });
}
