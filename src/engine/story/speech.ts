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
  const since = new Map(claims.map((claim) => [keyOf(claim), before.get(keyOf(claim)) ?? step]));
  const told = toldBefore.filter((key) => since.has(key));
  const age = (claim: Claim): number => since.get(keyOf(claim)) ?? -1;
  let best: Claim | null = null;
  for (const claim of claims)
    if (best === null || claim.weight > best.weight || (claim.weight === best.weight && age(claim) > age(best)))
      best = claim;
  // But a situation that is over must not stay the headline.
  const isOver = said !== null && said.step === undefined && !since.has(keyOf(said));
  if (best === null || (told.includes(keyOf(best)) && !isOver)) return { since, told, said };
  if (best.step !== undefined && told.includes(keyOf(best)))
    best = claims.find((claim) => !told.includes(keyOf(claim))) ?? best;
  const isSame = said !== null && textOf(said) === textOf(best);
  return { since, told: [...told, keyOf(best)], said: isSame ? said : best };
}

const textOf = oncePer(({ says, because }: Claim): string => JSON.stringify([says, because]));
const keyOf = oncePer((claim: Claim): string => `${claim.step} ${textOf(claim)}`);
