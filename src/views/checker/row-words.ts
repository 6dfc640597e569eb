import type { Finding } from '../../checker/check';
import type { Translate } from '../../i18n/translator';
import { repeat } from '../../kernel/run';
import { toArray } from '../../kernel/vector';
import { type Fault, faultPhrase } from '../../player/check-words';
import { tell } from '../../story/telling';
import type { Planned } from './plan';
import { foundName } from './words';

type Found = Extract<Finding, { readonly type: 'found' }>;

/** What goes wrong, as the page says it when it plays the run. The name of an invariant would read like good news. */
export function harmText(plan: Planned, { what, run }: Found, t: Translate): string {
  const { entry, question } = plan;
  if (question?.goal) return foundName(plan, what, t);
  const scenes = run === null ? [] : toArray(tell(repeat(entry.protocol, run), entry.story).scenes);
  const alarm = scenes.find(({ claim }) => claim.tone === 'broken');
  return alarm === undefined ? t('check.table.broken', { name: foundName(plan, what, t) }) : t(alarm.claim.says);
}

/** The acts that are faults. */
const faultOfAct: Readonly<Record<string, Fault>> = {
  ...{ crash: 'crashes', die: 'crashes', start: 'restarts' },
  ...{ drop: 'losses', duplicate: 'copies', partition: 'cuts' },
};

/** “14 steps after a fixed opening, with 1 crash” */
export function lengthText({ model, hasOpening, isSettled }: Planned, { steps, run }: Found, t: Translate): string {
  const faults = run?.acts.flatMap(({ act }) => faultOfAct[act.type] ?? []) ?? [];
  return t('check.table.after', {
    steps,
    start: hasOpening ? 'opening' : isSettled ? 'settled' : 'boot',
    faults: [...new Set(faults)].map((fault) =>
      t(faultPhrase(model, fault, faults.filter((each) => each === fault).length)),
    ),
    kind: run === null ? 'unknown' : faults.length > 0 ? 'some' : 'none',
  });
}

/** What the trial of a rule takes for granted. Null if it is an ordinary cluster, and messages come in any order. */
export function givenText(plan: Planned, t: Translate): string | null {
  const count = plan.bounds.detours;
  const givens = [...preparedIn(plan, t), ...(count === null ? [] : [t('check.table.order', { count })])];
  return givens.length === 0 ? null : t('check.table.given', { givens });
}

export const preparedIn = ({ entry, prepared: { disks, ...fields } }: Planned, t: Translate): readonly string[] => [
  ...(disks === undefined ? [] : [t('check.table.disks')]),
  ...settingsIn(fields).map(([key, value]) => t(`${entry.portrait.catalogue}.given.${key}`, { value })),
];

/** The values in a front matter by their paths, without `config`. */
const settingsIn = (fields: object, within = ''): readonly (readonly [string, string | number])[] =>
  Object.entries(fields).flatMap(([key, value]) =>
    typeof value === 'object' ? settingsIn(value, key === 'config' ? '' : `${key}.`) : [[within + key, value] as const],
  );
