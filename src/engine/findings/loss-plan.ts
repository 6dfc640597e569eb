import type { LanguageTag } from '../i18n/languages';
import { createTranslator, type Translate } from '../i18n/translator';
import { assert } from '../kernel/assert';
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

/** The harmful run, with its title and its notes in each of these languages. The first stands in for a missing English. */
export function harmfulRun(plan: Planned, replay: Replay, spoken: readonly LanguageTag[]): Titled {
  const texts = spoken.map((language) => {
    const t = createTranslator(language);
    return { language, title: lossText(plan, t).replace(/[.。]$/, ''), notes: confirmationNotes(plan, replay, t) };
  });
  const [first, ...others] = texts;
  assert(first !== undefined, 'the page speaks a language');
  const notes = first.notes.map((note, i) => ({
    ...note,
    translations: Object.fromEntries(others.map(({ language, notes }) => [language, notes[i]?.text ?? note.text])),
  }));
  const title = { en: first.title, ...Object.fromEntries(others.map(({ language, title }) => [language, title])) };
  return { found: { ...replay, goal: null, notes }, title };
}

/** The cluster of a search, and all its bounds. */
export function boundsText(plan: Planned, t: Translate): string {
  const sizes = Object.entries(plan.sizes).map(([kind, count]) => t(sizePhrase(plan, kind, count)));
  const cluster = t('check.cluster.small', { name: t(protocolName(plan.entry)), sizes });
  return [cluster, ...scopeSentences(plan, t).map((each) => t(each))].join(' ');
}
