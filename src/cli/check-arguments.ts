import type { Bounds } from '../engine/contract/model';
import type { LanguageTag } from '../engine/i18n/languages';

export interface CheckRequest {
  readonly type: 'check';
  readonly file: string;
  readonly goal: string | null;
  /** Goals in the words of `expect`, in their order. */
  readonly reach: readonly string[];
  /** What a crash can also lose. */
  readonly forget: string | null;
  /** Whether the user has named nothing else to search for, and no bound. */
  readonly isOnlyForget: boolean;
  /** Only those that the user has named. */
  readonly faults: Partial<Bounds>;
  /** Null unless the user has named it. */
  readonly slowWrites: number | null;
  readonly more: Pick<Bounds, 'timers'> & Partial<Pick<Bounds, 'detours'>>;
  /** By how much the term, the ballot or the round of elections may grow. */
  readonly rounds: number | null;
  readonly isSettled: boolean;
  /** Whether it searches where the table of rules does, for the first rule that is off. */
  readonly isTrial: boolean;
  /** Whether the user has named no bound, goal or trial. */
  readonly isPlain: boolean;
  readonly seconds: number;
  readonly format: 'text' | 'json';
  readonly language: LanguageTag;
}

const faults = ['crashes', 'restarts', 'losses', 'copies', 'cuts'] as const;
/** The options with a number, and its largest value. */
const most = {
  ...Object.fromEntries([...faults, 'slow-writes', 'detours', 'rounds'].map((name) => [name, 9])),
  seconds: 86_400,
};

export const checkOptions = {
  ...Object.fromEntries([...Object.keys(most), 'goal', 'forget'].map((name) => [name, { type: 'string' } as const])),
  reach: { type: 'string', multiple: true },
  trial: { type: 'boolean' },
  settled: { type: 'boolean' },
  'any-time': { type: 'boolean' },
} as const;

/** The request, or a mistake: the id of its text, the wrong word, and what is allowed. */
export function readCheck(
  file: string,
  values: Readonly<Record<string, unknown>>,
  language: LanguageTag,
): CheckRequest | readonly [id: string, found: string, allowed: string] {
  const numbers: Record<string, number> = {};
  for (const [name, largest] of Object.entries(most)) {
    const text = values[name];
    if (text === undefined) continue;
    if (!/^\d+$/.test(String(text)) || Number(text) > largest)
      return ['badBound', `--${name} ${text}`, String(largest)];
    numbers[name] = Number(text);
  }
  const { format = 'text', goal = null } = values;
  if (format !== 'text' && format !== 'json') return ['badCheckFormat', String(format), ''];
  const reach = Array.isArray(values.reach) ? values.reach.map(String) : [];
  const rival = ['goal', 'trial', 'settled', 'forget'].find((name) => name in values);
  if (reach.length > 0 && rival !== undefined) return ['rivalOfReach', `--${rival}`, ''];
  const bound = Object.keys(checkOptions).find(
    (name) => name in values && !['trial', 'seconds', 'goal'].includes(name),
  );
  if (values.trial === true && bound !== undefined) return ['boundOfTrial', `--${bound}`, ''];
  const forget = values.forget === undefined ? null : String(values.forget);
  if (forget !== null && numbers.crashes === 0) return ['forgetNeedsCrash', '--crashes 0', ''];
  const hasOther = Object.keys(checkOptions).some((name) => name in values && name !== 'forget' && name !== 'seconds');
  const { detours, rounds = null, seconds = 90 } = numbers;
  return {
    ...{ type: 'check', file, rounds, seconds, format, language },
    goal: goal === null ? null : String(goal),
    reach,
    forget,
    isOnlyForget: forget !== null && !hasOther,
    faults: Object.fromEntries(faults.flatMap((name) => (name in numbers ? [[name, numbers[name]]] : []))),
    slowWrites: numbers['slow-writes'] ?? null,
    more: { timers: values['any-time'] === true ? 'anyTime' : 'inTime', ...(detours === undefined ? {} : { detours }) },
    isTrial: values.trial === true,
    isPlain: bound === undefined && goal === null && values.trial !== true,
    isSettled: values.settled === true,
  };
}
