import type { Cause } from '../../../engine/contract/cause';
import { createTranslator } from '../../../engine/i18n/translator';
import { worldAt } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../engine/kernel/world';
import { tell } from '../../../engine/story/telling';
import { playedIn } from './played';

const t = createTranslator('en');
const textOf = (line) => line.map((part) => (typeof part === 'string' ? part : t(part))).join(' ');

/** Its longest form: "same epoch, zxid 1.2 (S3) > 1.1 (S4)", or "y → x (A3 had accepted x)". */
export const causeText = ({ lines }: Cause): string => textOf(lines[0]);

/** A shorter form only leaves things out, so it is true if the longest is. */
function addsValues({ lines: [longest, ...shorter] }: Cause): boolean {
  const whole = textOf(longest);
  return shorter.some((line) => {
    const values = line.filter((part) => typeof part === 'string').flatMap((part) => part.match(/[\w<>→]+/g) ?? []);
    return !new RegExp(values.join('.*')).test(whole);
  });
}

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
    if (addsValues(cause)) return `step ${step}: a short form differs from ${causeText(cause)}`;
    const [before, world] = [worldAt(trace, step - 1), worldAt(trace, step)];
    const name = (id) => nameIn(world, id);
    const texts = allowed({ trace, step, claim, before, world, name, own: processOf(world, cause.process) });
    return texts.includes(causeText(cause))
      ? []
      : `step ${step}: false cause: ${causeText(cause)}, not ${texts.join(' | ')}`;
  });

/** The text of at most three answers, each a name with Yes, ACK, No or nothing. */
export function answersText(answers, missing: string, yes = 'Yes'): string {
  const namesOf = (wanted) => answers.filter(([, answer]) => answer === wanted).map(([name]) => name);
  const note = (names, why) =>
    names.length === 0 ? '' : ` (${names.length === 3 ? '3 of 3' : names.join(', ')}: ${why})`;
  if (namesOf('No').length > 0) return `No${note(namesOf('No'), 'one is enough')}`;
  return `${namesOf(yes).length}/${answers.length} ${yes}${note(namesOf(undefined), missing)}`;
}
