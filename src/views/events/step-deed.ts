import type { Translate } from '../../i18n/translator';
import type { Portrait } from '../../kernel/describe';
import type { ProtocolTypes } from '../../kernel/protocol';
import type { Step, Trace } from '../../kernel/trace';
import { lowerBound, slice } from '../../kernel/vector';
import { milestoneName } from '../own-name';
import type { StepSummary } from './step-summary';
import { stepTitle } from './step-words';

interface Spoken {
  readonly summary: StepSummary;
  readonly milestones: Trace<ProtocolTypes>['milestones'];
  readonly t: Translate;
  readonly portrait: Portrait<ProtocolTypes>;
}

/** What a step did, in a few words: "better", "leader elected", "ACK 1.1", "crash S4". */
export function stepDeed(
  { index, effects, verdict }: Step<ProtocolTypes>,
  { summary, milestones, t, portrait }: Spoken,
): { readonly text: string; readonly isNews: boolean } {
  const title = stepTitle(summary, t, portrait);
  if (verdict !== 'handled') return { text: `${t(`events.${verdict}`)} ${title}`, isNews: false };
  const from = lowerBound(milestones, ({ step }) => step >= index);
  const reached = [...slice(milestones, from, from + 8)].filter(({ step }) => step === index);
  if (reached.length > 0) {
    const names = reached.map(({ milestone }) => milestoneName(t, portrait, milestone));
    return { text: [...new Set(names)].join(', '), isNews: true };
  }
  const did = effects.flatMap((effect) => {
    const id = effect.type === 'because' ? `${portrait.catalogue}.did.${effect.rule}` : '';
    return id === '' || t(id) === id ? [] : [t(id)];
  });
  return { text: did[0] ?? title, isNews: summary.kind === 'act' };
}
