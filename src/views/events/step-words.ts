import type { Translate } from '../../i18n/translator';
import { unreachable } from '../../kernel/assert';
import type { Sentence } from '../../kernel/describe';
import type { ProtocolTypes } from '../../kernel/protocol';
import { nameIn, type Setup } from '../../kernel/world';
import { ownName, type Speaker } from '../own-name';
import type { StepSummary } from './step-summary';

/** The title of a step: `PROPOSAL 1.5`, `the disk has it`, `crash S5`. */
export function stepTitle(summary: StepSummary, t: Translate, portrait: Speaker): string {
  const { kind, name, label } = summary;
  switch (kind) {
    case 'message':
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
  { t, portrait, setup }: { readonly t: Translate; readonly portrait: Speaker; readonly setup: Setup<ProtocolTypes> },
): string => `${stepTitle(summary, t, portrait)} ${stepPlace(summary, setup)} ${headline ? t(headline) : ''}`;
