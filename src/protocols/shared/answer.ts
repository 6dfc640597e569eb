import type { Finding } from '../../engine/contract/describe';
import type { Tally } from '../../engine/contract/story';
import { together } from '../../engine/contract/together';
import type { ProtocolTypes, RuleId } from '../../engine/kernel/protocol';
import { nameIn, type World } from '../../engine/kernel/world';

/** The claim, the reason, and a few more. */
const mostFindings = 5;

/** Makes an answer short enough to read aloud. */
export const brief = (findings: readonly Finding[]): readonly Finding[] => together(findings).slice(0, mostFindings);

/** A rule as a reason. One that is off explains nothing, so the answer only says that it is off. */
export const quoteRule = <P extends ProtocolTypes>({ setup }: World<P>, catalogue: string, rule: RuleId): Finding => ({
  sentence: { id: setup.rulesOff.includes(rule) ? 'why.ruleIsOff' : `${catalogue}.rule.${rule}`, values: {} },
  holds: null,
  count: null,
  step: null,
});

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
