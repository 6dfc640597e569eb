import type { OwnTexts } from '../../../../engine/contract/describe';
import type { Translate } from '../../../../engine/i18n/translator';
import { unreachable } from '../../../../engine/kernel/assert';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Step, Trace } from '../../../../engine/kernel/trace';
import { lowerBound, slice } from '../../../../engine/kernel/vector';
import { nameIn, type Setup } from '../../../../engine/kernel/world';
import { milestoneName, ownName, type Speaker } from '../../../../engine/story/own-name';
import type { StepSummary } from './step-summary';

type Speech = { readonly t: Translate; readonly portrait: Speaker };

/** The title of a step: `PROPOSAL 1.5`, `the disk has it`, `crash S5`. */
export function stepTitle(summary: StepSummary, t: Translate, portrait: Speaker): string {
  const { kind, name, label } = summary;
  switch (kind) {
    case 'message':
      if (summary.wording) return t(summary.wording);
      return label === '' ? name : `${name} ${label}`;
    case 'timer':
      return t('events.timer', { timer: ownName(t, portrait, `timer.${name}`) });
    case 'disk':
      return t('events.disk');
    case 'boot':
      return t('events.boot');
    case 'request':
    case 'act':
      return name;
    case 'connection':
      return t(`events.${label}`, { channel: ownName(t, portrait, `channel.${name}`) });
    default:
      return unreachable(kind);
  }
}

/** The place of a step: `S3 → S1` for a message, `S1` for a step of one process. */
export function stepPlace({ process, from }: StepSummary, setup: Setup<ProtocolTypes>): string {
  if (process === null) return '';
  const name = nameIn({ setup }, process);
  return from === null ? name : `${nameIn({ setup }, from)} → ${name}`;
}

/** The text in which a search looks for a step: its row, and the headline above the list. */
export const searchText = (
  summary: StepSummary,
  [headline]: readonly Sentence[],
  { t, portrait, setup }: Speech & { readonly setup: Setup<ProtocolTypes> },
): string => `${stepTitle(summary, t, portrait)} ${stepPlace(summary, setup)} ${headline ? t(headline) : ''}`;

/** What a step did, in a few words: "better", "leader elected", "ACK 1.1", "crash S4". */
export function stepDeed(
  { index, effects, verdict }: Step<ProtocolTypes>,
  summary: StepSummary,
  {
    milestones,
    t,
    portrait,
  }: Speech & Pick<Trace<ProtocolTypes>, 'milestones'> & { readonly portrait: { readonly ownTexts: OwnTexts } },
): { readonly text: string; readonly isNews: boolean } {
  const title = stepTitle(summary, t, portrait);
  if (verdict !== 'handled') return { text: `${t(`events.${verdict}`)} ${title}`, isNews: false };
  const from = lowerBound(milestones, ({ step }) => step >= index);
  const reached = [...slice(milestones, from, from + 8)].filter(({ step }) => step === index);
  if (reached.length > 0) {
    const names = reached.map(({ milestone }) => milestoneName(t, portrait, milestone));
    return { text: [...new Set(names)].join(', '), isNews: true };
  }
  const did = effects.flatMap((effect) =>
    effect.type === 'because' && portrait.ownTexts.deeds.includes(effect.rule)
      ? t(`${portrait.catalogue}.did.${effect.rule}`)
      : [],
  );
  return { text: did[0] ?? title, isNews: summary.kind === 'act' };
}
