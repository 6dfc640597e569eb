import { isEventful } from '../../../../engine/contract/is-eventful';
import type { Claim, Story } from '../../../../engine/contract/story';
import { createTranslator } from '../../../../engine/i18n/translator';
import type { Facts, ProtocolTypes } from '../../../../engine/kernel/protocol';
import { rewind, worldAfter, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import { silence, speak } from '../../../../engine/story/speech';
import { wrongLabels } from '../../../shared/test/labels';
import { impossibleIn } from '../../../shared/test/what-if';
import { sharedTruths } from './vote-truths';

export const prefix = 'paxos.story.';
const limits = [
  { t: createTranslator('en'), says: 56, because: 85 },
  { t: createTranslator('zh-CN'), says: 22, because: 40 },
];

/** Checks a sentence about a run that ends now. */
export type Truth<P extends ProtocolTypes> = (past: Trace<P>, values: Facts) => boolean;
type Truths<P extends ProtocolTypes> = Readonly<Record<string, Truth<P>>>;

export interface Told<P extends ProtocolTypes> {
  readonly story: Story<P>;
  /** What must hold as long as the page says a sentence, and what must hold when it begins to. */
  readonly lasting: Truths<P>;
  readonly first: Truths<P>;
  /** What is wrong with the cards and tallies at the end of a run. */
  readonly wrongCards: (past: Trace<P>) => readonly string[];
}

/** Tells a run as the page does, and returns what is wrong. */
export function problemsIn<P extends ProtocolTypes>(run: Trace<P>, told: Told<P>): readonly string[] {
  const { story, wrongCards } = told;
  const problems: string[] = [];
  const acts = new Set<string>();
  let speech = silence;
  let world = worldAt(run, -1);
  for (const step of slice(run.steps)) {
    const before = world;
    world = worldAfter(run, world, step);
    if (!isEventful(step, before, story)) continue;
    const past = rewind(run, step.index, { world, ghost: null });
    const { said } = speech;
    speech = speak(speech, story.claims(past), step.index);
    const next = speech.said;
    if (next === null) continue;
    const isNew = next !== said;
    const found = [
      ...falseIn(past, next, isNew, told),
      ...(isNew
        ? [...tooLong(next), ...impossibleIn(world, next), ...wrongLabels(run.setup, next), ...unchecked(next, told)]
        : []),
      ...wrongCards(past),
    ];
    if (isNew && next.says.id.startsWith('story.act.')) {
      const act = `${next.says.id} of step ${next.step}`;
      if (acts.has(act) && said?.step !== next.step) found.push(`told twice: ${act}`);
      acts.add(act);
    }
    problems.push(...found.map((what) => `step ${step.index}: ${what}`));
  }
  return problems;
}

function unchecked<P extends ProtocolTypes>({ kind, says }: Claim, { lasting, first }: Told<P>): readonly string[] {
  const isChecked = [lasting, first, sharedTruths].some((truths) => `claim.${kind}` in truths || says.id in truths);
  return isChecked || kind === 'broken' || kind.startsWith('act.') ? [] : [`nothing checks the kind ${kind}`];
}

export function falseIn<P extends ProtocolTypes>(
  past: Trace<P>,
  { says, because }: Claim,
  isNew: boolean,
  { lasting, first }: Told<P>,
): readonly string[] {
  const holds = ({ id, values: own }: Sentence): boolean => {
    const values = { ...says.values, ...because?.values, ...own };
    const key = id.replace(prefix, '');
    return (
      ((lasting[key] ?? sharedTruths[key])?.(past as never, values) ?? true) &&
      (!isNew || (first[key]?.(past, values) ?? true))
    );
  };
  return [says, because].flatMap((sentence) =>
    sentence === null || holds(sentence) ? [] : [`false: ${limits[0]?.t(sentence.id, sentence.values)}`],
  );
}

const tooLong = ({ says, because }: Claim): readonly string[] =>
  limits.flatMap(({ t, ...most }) => {
    const [claim, reason] = [t(says.id, says.values), because === null ? '' : t(because.id, because.values)];
    const isLong = claim.length > most.says || reason.length > most.because;
    return isLong || /\{|story\.|undefined|null/.test(claim + reason) ? [`bad text: ${claim} ${reason}`] : [];
  });
