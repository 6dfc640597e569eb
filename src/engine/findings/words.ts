import { smallSetup } from '../checker/question';
import type { RuleRemark } from '../contract/describe';
import type { ProtocolEntry } from '../contract/entry';
import type { Plan } from '../contract/model';
import type { Translate } from '../i18n/translator';
import { failedCallId, isShipped } from '../kernel/code';
import type { Facts, ProtocolTypes, RuleId } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { AnyTrace } from '../runs/any-trace';
import { rulesText } from './check-words';
import type { FoundRun } from './found-run';
import type { Planned, Subject } from './plan';
import { reachedIn } from './reach-plan';
import { bugName } from './rule-rows';
import type { Row } from './written-run';

type Run = Pick<FoundRun, 'entry'> & { readonly run: Pick<FoundRun['run'], 'setup'> };

export const protocolName = ({ portrait, protocol }: ProtocolEntry): string =>
  `${portrait.catalogue}.name.${protocol.id}`;
export const ruleText = ({ portrait }: ProtocolEntry, rule: RuleId): string => `${portrait.catalogue}.rule.${rule}`;
export const invariantText = ({ portrait }: ProtocolEntry, id: string): string =>
  id === failedCallId ? 'own-rule.invalid' : `${portrait.catalogue}.invariant.${id}`;

/** The name of what a search has found: an invariant, or the goal of its question. */
export const foundName = ({ entry, model, question }: Planned, what: string, t: Translate, run?: AnyTrace): string =>
  t(question?.goal ? reachedIn(model, question, run) : `${invariantText(entry, what)}.name`);

/** The title of a run without its rules, or of the same acts with them. */
export const rulesTitle = ({ entry, run: { setup } }: FoundRun, side: 'with' | 'without', t: Translate): string =>
  t(`check.run.${side}`, { count: setup.rulesOff.length, rules: rulesText(entry, setup.rulesOff, t) });

/** How a run can go wrong without its rule. The story of a run need not say that. */
export function dangerText({ entry, run }: Run, t: Translate): string {
  const [rule, ...others] = run.setup.rulesOff;
  return rule === undefined || others.length > 0 ? '' : t(`${ruleText(entry, rule)}.otherwise`);
}

/** A text about the rule that is off. Empty unless that is exactly one, and it has such a text. */
export function ruleOffText({ entry, run }: Run, remark: RuleRemark, t: Translate, values: Facts = {}): string {
  const [rule, ...others] = run.setup.rulesOff;
  return rule === undefined || others.length > 0 ? '' : remarkText(entry, { rule, remark }, t, values);
}

/** Empty if the rule has no such text. */
export const remarkText = (
  entry: ProtocolEntry,
  { rule, remark }: { readonly rule: RuleId; readonly remark: RuleRemark },
  t: Translate,
  values: Facts = {},
): string =>
  entry.portrait.ownTexts.remarks[rule]?.includes(remark) ? t(`${ruleText(entry, rule)}.${remark}`, values) : '';

/** The name of the variant that these fields give to a small cluster. Empty if they name none. */
export function variantText({ entry, model }: Subject, fields: Plan<ProtocolTypes>['fields'], t: Translate): string {
  const read = fields?.config === undefined ? null : smallSetup(entry, model, { fields }, []);
  const variant = read?.ok ? entry.portrait.variant(read.value) : null;
  return variant === null ? '' : t(variant);
}

/** Why the goal of a plan cannot be reached. Empty if a rule is off, because the argument needs all of them. */
export function argumentText({ entry, model, setup, question }: Planned, t: Translate): string {
  const goal = model.goals.find(({ id }) => id === question?.goal);
  if (goal === undefined || !setup || !isShipped(setup)) return '';
  return goal.hasArgument ? t(`check.holds.${goal.id}`) : ownCheckText(entry, `holds.${goal.id}`, t);
}

/** How to read the cards of a run that is written out. */
export function cardsText(entry: ProtocolEntry, rows: readonly Row[], t: Translate): string {
  const own = rows.some(({ places }) => places.some(({ cells }) => cells.length > 0)) ? ['labels', 'entries'] : [];
  return [t('check.cards'), ...own.map((id) => ownCheckText(entry, id, t))].join(' ');
}

/** What nobody can guess about the cards: the number in a block, and an arrow if one of them has it. */
export function signsText(entry: ProtocolEntry, rows: readonly Row[], t: Translate): string {
  const hasArrow = rows.some(({ places }) => places.some((place) => place.hasArrow));
  return ['blocks', ...(hasArrow ? ['arrow'] : [])]
    .map((id) => ownCheckText(entry, id, t))
    .join(' ')
    .trim();
}

/** What a protocol or its family adds to a text of the checker, if anything. */
export function ownCheckText({ portrait, protocol }: ProtocolEntry, name: string, t: Translate): string {
  const own = [`${protocol.id}.${name}`, name].find((each) => portrait.ownTexts.checker.includes(each));
  return own === undefined ? '' : t(`${portrait.catalogue}.check.${own}`);
}

export const plain = (text: string): Sentence => ({ id: 'story.plain', values: { text } });

/** The bugs that these rules prevent, as in “ZOOKEEPER-3911, 4646”. */
export const bugsText = ({ protocol }: ProtocolEntry, rules: readonly RuleId[], t: Translate): string =>
  protocol.rules
    .flatMap(({ id, bugs = [] }) => (rules.includes(id) ? bugs : []))
    .map((bug, i) => ('name' in bug ? t(bug.textId) : i === 0 ? bugName(bug) : bug.number))
    .join(', ');

/** The fields of a message that a text can use. */
export const plainIn = (message: ProtocolTypes['message']): Facts =>
  Object.fromEntries(Object.entries(message).filter(([, value]) => typeof value !== 'object'));
