import type { Cause } from '../../../engine/contract/cause';
import { createTranslator } from '../../../engine/i18n/translator';
import { worldAt } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../engine/kernel/world';
import { tell } from '../../../engine/story/telling';
import { playedIn } from './played';

const t = createTranslator('en');
const textOf = (part) => (typeof part === 'string' ? part : (part.label ?? t(part)));

/** As a user reads it: "zxid (same epoch) 1.2 (S3) > 1.1 (S4)", or "y → x; A3 had accepted x". */
export const causeText = ({ parts, note }: Cause): string =>
  parts.map(({ shows, label }) => textOf(shows) + (label ? ` (${textOf(label)})` : '')).join(' ') +
  (note ? `; ${t(note)}` : '');

/** The causes in the story of a scenario, each with the kind of its claim and the card that shows it. */
export function causesIn(entry, scenario: string): readonly string[] {
  const trace = playedIn(entry, scenario);
  return toArray(tell(trace, entry.story).scenes).flatMap(({ claim: { kind, cause } }) =>
    cause ? `${kind} at ${nameIn(trace, cause.process)}: ${causeText(cause)}` : [],
  );
}

/** The claims of these kinds that lack a cause, and the causes that are not among the texts that the world allows. */
export const falseCauses = ({ trace, scenes }, kinds: readonly string[], allowed): readonly string[] =>
  scenes.flatMap(({ step: shown, claim }) => {
    const { cause, kind, step = shown } = claim;
    if (!cause) return kinds.includes(kind) ? `step ${step}: ${kind} has no cause` : [];
    const [before, world] = [worldAt(trace, step - 1), worldAt(trace, step)];
    const name = (id) => nameIn(world, id);
    const texts = allowed({ trace, step, claim, before, world, name, own: processOf(world, cause.process) });
    return texts.includes(causeText(cause))
      ? []
      : `step ${step}: false cause: ${causeText(cause)}, not ${texts.join(' | ')}`;
  });

/** The text of at most three answers, each a name with Yes, ACK, No or nothing. */
export function answersText(answers, missing: string): string {
  const group = (wanted, shows, why) => {
    const names = answers.filter(([, answer]) => answer === wanted).map(([name]) => name);
    return names.length === 0 ? null : `${shows} (${names.length === 3 ? '3 of 3' : names.join(', ')}: ${why})`;
  };
  const agreed = answers
    .filter(([, answer]) => answer && answer !== 'No')
    .map(([name, answer]) => `${answer} (${name})`);
  return agreed.concat(group('No', 'No', 'one is enough') ?? group(undefined, '?', missing) ?? []).join(' ');
}
