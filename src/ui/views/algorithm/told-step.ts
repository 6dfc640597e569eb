import type { Algorithm, Line } from '../../../engine/kernel/algorithm';
import { actorOf } from '../../../engine/kernel/run';
import { at } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { handlingsFrom } from '../../../engine/story/handling';
import { listingsOf, takesEffect } from '../../../engine/story/listing';
import type { Scene } from '../../../engine/story/telling';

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

/** The last step that has run a line of the claim. For an event, it is one of the process that acts. */
function decisionBefore(algorithm: Algorithm, trace: AnyTrace, { claim, step: said }: Scene): ToldStep | undefined {
  const ids = algorithm.linesOfClaims?.[claim.kind];
  if (ids === undefined) return undefined;
  const last = at(trace.steps, claim.step ?? said);
  const actor = claim.actor ?? (last && actorOf(last));
  const found: (ToldStep & { readonly isByActor: boolean })[] = [];
  for (const [{ index }, handling] of handlingsFrom(trace, Math.max(0, said - longestDelay))) {
    if (index > said) break;
    const rows = handling === null ? [] : listingsOf(algorithm, handling).flatMap((listing) => listing.rows);
    const row = rows.find((each) => ids.includes(each.line.id) && takesEffect(each));
    if (row !== undefined) found.push({ index, line: row.line, isByActor: handling?.self === actor });
  }
  const own = found.filter(({ isByActor }) => isByActor);
  // With several writes on their way to the disk, the newest is not the one that has just finished.
  const cause = own.find(({ index }) => index === last?.cause);
  return (
    own.find(({ index }) => index === last?.index) ??
    cause ??
    own.at(-1) ??
    (claim.step === undefined ? found.at(-1) : undefined)
  );
}
