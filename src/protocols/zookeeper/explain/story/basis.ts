import type { RuleId } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Setup } from '../../../../engine/kernel/world';
import type { Switch } from '../../model/rules';
import type { ZooKeeper } from '../../model/state';
import { say } from './say';

/** Without one of these rules, a log can differ from that of its leader after the synchronization. */
const gapless = [
  'committed-log-complete',
  'forget-unsaved-snap',
  'forget-unsaved-trunc',
  'resign-before-rollover',
] as const;

/** Without one of these rules, the zxid that a server reports can be older than the end of its log. */
export const wholeLog = ['vote-last-logged', 'disk-before-vote'] as const;

export const reportsWholeLog = (rulesOff: readonly RuleId[]): boolean => missing(wholeLog, rulesOff) === null;

/** Without one of these rules, a leader can serve although no majority has its log on disk. */
const copied: readonly Switch[] = [
  'new-leader-quorum',
  'sync-on-disk-first',
  'truncate-divergent',
  ...wholeLog,
  ...gapless,
];

export const isLogCopied = (rulesOff: readonly RuleId[]): boolean => missing(copied, rulesOff) === null;

/** Without one of these rules, a crash can undo a write, even if a majority has it on disk. */
const lasting: readonly Switch[] = [
  'most-recent-leads',
  'epoch-promise',
  'accepted-epoch-on-disk',
  'sync-on-disk-first',
  'current-epoch-last',
  ...wholeLog,
  ...gapless,
];

/** If the user has turned off a rule on which a reason rests, the page names that rule instead. */
export const restingOn = (rules: readonly Switch[], { rulesOff }: Setup<ZooKeeper>, reason: Sentence): Sentence =>
  missing(rules, rulesOff) ?? reason;

/** Why a crash can undo a write that a majority has on disk. Null if it cannot. */
export const whyNotLasting = (rulesOff: readonly RuleId[]): Sentence | null => missing(lasting, rulesOff);

function missing(rules: readonly Switch[], rulesOff: readonly RuleId[]): Sentence | null {
  const rule = rules.find((each) => rulesOff.includes(each));
  return rule === undefined ? null : say('because.ruleOff', { rule });
}
