import type { Claim } from '../contract/story';
import type { StepIndex } from '../kernel/ids';
import { oncePer } from '../kernel/once-per';

/** What the page has said up to a step. */
export interface Speech {
  /** For each claim that is true now: since which step. */
  readonly since: ReadonlyMap<string, StepIndex>;
  /** The claims that were said and are still true. */
  readonly told: readonly string[];
  /** The present sentence. */
  readonly said: Claim | null;
}

export const silence: Speech = { since: new Map(), told: [], said: null };

/** Says the heaviest claim, and of equal ones the newest. What was said is no news, even if nothing newer is true. */
export function speak(
  { since: before, told: toldBefore, said }: Speech,
  claims: readonly Claim[],
  step: StepIndex,
): Speech {
  const keyed = claims.map((claim): Keyed => {
    const text = textOf(claim);
    const key = keyOf(claim, text);
    return { claim, text, key, age: before.get(key) ?? step };
  });
  const since = new Map(keyed.map(({ key, age }) => [key, age]));
  const told = toldBefore.filter((key) => since.has(key));
  let best: Keyed | null = null;
  for (const each of keyed) if (best === null || goesBefore(each, best)) best = each;
  // But a situation that is over must not stay the headline.
  const isOver = said !== null && said.step === undefined && !since.has(keyOf(said, saidText(said)));
  if (best === null || (told.includes(best.key) && !isOver)) return { since, told, said };
  if (best.claim.step !== undefined && told.includes(best.key))
    best = keyed.find(({ key }) => !told.includes(key)) ?? best;
  const isSame = said !== null && saidText(said) === best.text;
  return { since, told: [...told, best.key], said: isSame ? said : best.claim };
}

/** Whether the same claims are true in both, and the same have been said. */
export const isSameSpeech = (a: Speech, b: Speech): boolean =>
  a.said === b.said &&
  a.told.length === b.told.length &&
  a.since.size === b.since.size &&
  [...a.since.keys()].every((key) => b.since.has(key));

/** A claim with its words, and the step since which it is true. */
interface Keyed {
  readonly claim: Claim;
  readonly text: string;
  readonly key: string;
  readonly age: StepIndex;
}

const goesBefore = (a: Keyed, b: Keyed): boolean =>
  a.claim.weight > b.claim.weight || (a.claim.weight === b.claim.weight && a.age > b.age);

const textOf = ({ says, because }: Claim): string => JSON.stringify([says, because]);
/** The headline stays for many steps, while the claims are new in each. */
const saidText = oncePer(textOf);
const keyOf = ({ step }: Claim, text: string): string => `${step} ${text}`;
