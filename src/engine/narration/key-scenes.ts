import { hasKind } from '../contract/claim-kinds';
import type { KeySentence, KeySentences } from '../contract/key-sentences';
import type { Claim, Story, StorySentence } from '../contract/story';
import { assert } from '../kernel/assert';
import { isShipped } from '../kernel/code';
import { firstIndex } from '../kernel/first-index';
import type { StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import type { Scene } from '../story/telling';

/** What the page says while a run plays, up to the next key scene. Its claim has one line, unless it must stay whole. */
export interface KeyScene extends Scene {
  /** The scene as a pause shows it. */
  readonly whole: Scene;
  /** The scenes that pass without their sentences. */
  readonly covered: readonly Scene[];
  readonly isOutcome: boolean;
  readonly isBrief: boolean;
  /** It shows for a few seconds, however many messages fly and votes change. */
  readonly isRushed?: boolean;
}

/** With a rule off or a rule of the user, no step is routine. */
export const keySentencesOf = <P extends ProtocolTypes>(story: Story<P>, setup: Setup<P>): KeySentences =>
  (isShipped(setup) && story.keySentences?.(setup)) || {};

/** A scene disappears only behind a sentence that covers its kind. No scene depends on later ones. */
export function keyScenes(scenes: Iterable<Scene>, table: KeySentences): readonly KeyScene[] {
  const keys: (KeyScene & { readonly covered: Scene[] })[] = [];
  let covering: KeySentence | undefined;
  for (const scene of scenes) {
    const { claim } = scene;
    const key = keys.at(-1);
    if (key !== undefined && covering !== undefined && isCovered(claim, key.whole.claim, covering)) {
      key.covered.push(scene);
      continue;
    }
    const row = table[claim.kind];
    const says = row === undefined ? null : oneLine(claim, row);
    covering = says === null ? undefined : row;
    keys.push({
      ...scene,
      claim: says === null ? claim : { ...claim, says, because: null },
      writtenBy: says === null || says === claim.says ? scene.writtenBy : 'keyScenes',
      whole: scene,
      covered: [],
      isOutcome: covering?.isOutcome === true,
      isBrief: row?.isBrief === true && claim.tone === 'plain',
      // It can stand for any number of failed rounds.
      ...(hasKind(claim, 'timeout') && { isRushed: true }),
    });
  }
  return keys;
}

/** The key scene that covers a step. */
export function keyAt(keys: readonly KeyScene[], step: StepIndex): KeyScene {
  const key = keys[firstIndex(keys, (each) => each.step > step) - 1];
  assert(key !== undefined, 'the first scene is a key scene');
  return key;
}

/** The scene that remains if the story ends with this key scene. */
export const restingScene = ({ whole, covered, isOutcome }: KeyScene): Scene =>
  isOutcome ? whole : (covered.at(-1) ?? whole);

export const isUsual = ({ tone, says, because }: Claim): boolean =>
  tone === 'plain' && !says.isUnusual && !because?.isUnusual;

const isCovered = (claim: Claim, key: Claim, { covers = [], isRelated, coversUnusual }: KeySentence): boolean =>
  covers.includes(claim.kind) &&
  !claim.namesCause &&
  (isUsual(claim) || (claim.tone === 'plain' && coversUnusual?.(key, claim) === true)) &&
  (isRelated?.(key, claim) ?? true);

function oneLine(claim: Claim, { says, saysUnusual }: KeySentence): StorySentence | null {
  if (claim.tone === 'broken' || claim.namesCause) return null;
  if (!isUsual(claim)) return saysUnusual?.(claim) ?? null;
  return says === undefined ? claim.says : says(claim);
}
