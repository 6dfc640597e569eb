import type { Algorithm, Line } from '../../../engine/contract/algorithm';
import { actorOf } from '../../../engine/kernel/run';
import { at } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { handlingsFrom } from '../../../engine/story/handling';
import { listingsOf, type Row, takesEffect } from '../../../engine/story/listing';
import type { Scene } from '../../../engine/story/telling';
import { stepsOfWrite } from './steps-of-write';

export interface ToldStep {
  readonly index: number;
  /** The line that the sentence is about, if the algorithm names one. */
  readonly line?: Line;
}

/** How many steps a sentence can come after its decision. */
const longestDelay = 64;

/** The view asks in every frame. */
const known = new WeakMap<Scene, ToldStep>();

/** The step that a sentence is about. For the opening of a run, that is the first start. */
export function toldStep(algorithm: Algorithm, trace: AnyTrace, scene: Scene | null | undefined): ToldStep {
  if (!scene || scene.step < 0) return { index: 0 };
  const told = known.get(scene) ?? decisionBefore(algorithm, trace, scene) ?? { index: scene.claim.step ?? scene.step };
  known.set(scene, told);
  return told;
}

/** The step that has run a line of the claim, or has made the write that breaks an invariant. */
function decisionBefore(algorithm: Algorithm, trace: AnyTrace, { claim, step: said }: Scene): ToldStep | undefined {
  const [lines, obstacles] = [algorithm.linesOfClaims?.[claim.kind], algorithm.obstaclesOfClaims?.[claim.kind]];
  const last = at(trace.steps, claim.step ?? said);
  const isBroken = claim.tone === 'broken';
  if (last === undefined || !(lines || obstacles || isBroken)) return undefined;
  const written = stepsOfWrite(trace, last);
  const actor = claim.actor ?? actorOf(last);
  const steps: Candidate[] = [];
  const first = Math.min(written[0] ?? said, lines || obstacles ? Math.max(0, said - longestDelay) : said);
  for (const [{ index }, handling] of handlingsFrom(trace, first)) {
    if (index > said) break;
    if (handling === null) continue;
    const rows = listingsOf(algorithm, handling).flatMap((listing) => listing.rows);
    steps.push({
      index,
      rows,
      isByActor: handling.self === actor,
      fits: algorithm.fitsClaim?.(claim, handling) ?? true,
    });
  }
  if (obstacles)
    return withLine(steps, ({ line, outcome }) => obstacles.includes(line.id) && outcome?.holds === false).at(-1);
  const isWritten = ({ index }: ToldStep): boolean => written.includes(index);
  const isMeant = (row: Row): boolean => (lines ?? []).includes(row.line.id) && takesEffect(row);
  if (isBroken) {
    // A process that counts its own disk can decide in the step that ends the write.
    const decidesNow = steps.at(-1)?.rows.some(({ outcome }) => outcome?.decides && outcome.holds);
    const index = steps.findLast((each) => each.fits && isWritten(each))?.index ?? written.at(-1);
    if (decidesNow || index === undefined) return undefined;
    return withLine(steps, isMeant).findLast(isWritten) ?? { index };
  }
  const own = withLine(
    steps.filter(({ isByActor }) => isByActor),
    isMeant,
  );
  return (
    own.findLast(isWritten) ??
    own.find(({ index }) => index === last.index) ??
    own.find(({ index }) => index === last.cause) ??
    own.at(-1) ??
    (claim.step === undefined ? withLine(steps, isMeant).at(-1) : undefined)
  );
}

interface Candidate {
  readonly index: number;
  readonly rows: readonly Row[];
  readonly isByActor: boolean;
  readonly fits: boolean;
}

const withLine = (steps: readonly Candidate[], isMeant: (row: Row) => boolean): readonly ToldStep[] =>
  steps.flatMap(({ index, rows, fits }) => {
    const row = fits && rows.find(isMeant);
    return row ? { index, line: row.line } : [];
  });
