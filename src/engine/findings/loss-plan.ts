import type { Translate } from '../i18n/translator';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import { scopeSentences } from './check-words';
import type { Titled } from './found-run';
import { type Planned, planned, type Subject } from './plan';
import type { Replay } from './replay';
import { confirmationNotes, sizePhrase } from './row-words';
import { protocolName } from './words';

/** The search for the harm of one of the model's `lossTrials`. Of the user's cluster, it keeps only the variant. */
export const lossPlan = (subject: Subject, loss: number, own: Setup<ProtocolTypes> | null = null): Planned =>
  planned(subject, {
    protocol: subject.entry.protocol.id,
    own: subject.model.variants === undefined ? null : own,
    isOwn: false,
    goal: null,
    rule: null,
    loss,
  });

/** “A server forgets its vote.” */
export function lossText({ entry, bounds: { forgets } }: Pick<Planned, 'entry' | 'bounds'>, t: Translate): string {
  const name = forgets === undefined ? 'nothing' : `${forgets.kind}.${forgets.what}`;
  return t(`${entry.portrait.catalogue}.check.forgets.${name}`);
}

/** The harmful run, and its title. */
export const harmfulRun = (plan: Planned, replay: Replay, t: Translate): Titled => ({
  found: { ...replay, goal: null, notes: confirmationNotes(plan, replay, t) },
  title: lossText(plan, t).replace(/[.。]$/, ''),
});

/** The cluster of a search, and all its bounds. */
export function boundsText(plan: Planned, t: Translate): string {
  const sizes = Object.entries(plan.sizes).map(([kind, count]) => t(sizePhrase(plan, kind, count)));
  const cluster = t('check.cluster.small', { name: t(protocolName(plan.entry)), sizes });
  return [cluster, ...scopeSentences(plan, t).map((each) => t(each))].join(' ');
}
