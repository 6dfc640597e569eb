import type { ProtocolEntry } from '../contract/entry';
import type { Sentence } from '../kernel/sentence';
import type { Verdict } from './verdict';

/** What a stuck run has not achieved. A protocol has a text `own.missed.WORD` for each expectation of its drills. */
export function missedSentence(
  { what, isLeaderless }: Pick<Verdict, 'what' | 'isLeaderless'>,
  { portrait }: ProtocolEntry,
): Sentence {
  const [verb, name = '', kind, first = '', second = ''] = what?.split(' ') ?? [];
  if (verb !== 'expect') return { id: 'own-rule.stuck.restless', values: {} };
  return { id: `${portrait.catalogue}.own.missed.${isLeaderless ? 'leader' : kind}`, values: { name, first, second } };
}
