import type { Finding } from '../../engine/kernel/describe';
import type { ProtocolTypes, RuleId } from '../../engine/kernel/protocol';
import type { Tally } from '../../engine/kernel/story';
import { together } from '../../engine/kernel/together';
import { nameIn, type World } from '../../engine/kernel/world';

/** The claim, the reason, and a few more. */
const mostFindings = 5;

/** Makes an answer short enough to read aloud. A rule that is off explains nothing, so the answer does not quote it. */
export function brief(
  findings: readonly Finding[],
  { rulesOff }: { readonly rulesOff: readonly RuleId[] },
): readonly Finding[] {
  const inForce = findings.map((finding) =>
    rulesOff.some((rule) => finding.sentence.id.endsWith(`.rule.${rule}`))
      ? { ...finding, sentence: { id: 'why.ruleIsOff', values: {} } }
      : finding,
  );
  return together(inForce).slice(0, mostFindings);
}

/** Joins equal reasons. The one that holds for most processes comes first. */
export const commonFirst = (reasons: readonly Finding[]): readonly Finding[] =>
  together(reasons).toSorted((a, b) => frequency(b) - frequency(a));

const frequency = ({ sentence: { values } }: Finding): number => Number(values.count ?? 1);

/** How many a quorum has, how many it needs, whose answers are still on the way, and why the others are missing. */
export function counted<P extends ProtocolTypes>({ of, quorums }: Tally, world: World<P>): readonly Finding[] {
  return quorums.flatMap(({ have, need, missing }) => {
    const count = { have: have.filter(({ coming }) => !coming).length, need };
    const title: Finding = { sentence: of, isTitle: true, holds: count.have >= need, count, step: null };
    // Without these, the reader would think that everybody who is not missing has been counted.
    const coming = have.filter((each) => each.coming).toSorted((a, b) => a.id - b.id);
    return [
      title,
      ...coming.map(({ id }) => onTheWay(nameIn(world, id))),
      ...commonFirst(missing.map(({ why }) => ({ ...why, holds: false }))),
    ];
  });
}

const onTheWay = (name: string): Finding => ({
  ...{ sentence: { id: 'why.coming', values: { name, count: 1 } }, holds: false, count: null, step: null },
});
