import type { Translate } from '../../i18n/translator';
import { repeat } from '../../kernel/run';
import type { Place } from '../../kernel/story';
import { last, toArray } from '../../kernel/vector';
import { placeAt } from '../../player/advance';
import { foresee } from '../../player/foresee';
import type { StepNote } from '../../scenario/write-acts';
import { tell } from '../../story/telling';
import type { FoundRun } from './found-run';
import { ownCheckText } from './words';

/**
 * An alarm can come while a disk still has the committed write that it names, and then it hides all later news. These notes say
 * why that disk does not help, and when the write is gone.
 */
export function aftermathOf({ entry, run }: FoundRun, t: Translate): readonly StepNote[] {
  const trace = foresee(repeat(entry.protocol, run), entry);
  const { scenes, lanes } = tell(trace, entry.story);
  const alarm = last(scenes);
  const write = alarm?.claim.says.values.committed;
  if (alarm?.claim.tone !== 'broken' || write === undefined) return [];
  const has = ({ place }: { readonly place: Place }): boolean =>
    place.cells.some(({ label, where }) => label === write && where !== 'missing');
  const holders = lanes.map(({ spans }) => toArray(spans)).filter((spans) => spans.some(has));
  // By the usual reason for a vote, the old leader would win.
  const vote = toArray(scenes).findLast(({ claim }) => claim.because?.id.endsWith('.vote'));
  const isStale = holders.some((spans) => vote && spans.findLast(({ at }) => at <= vote.at)?.place.role === 'leads');
  const drops = holders.flatMap((spans) => spans[spans.findLastIndex(has) + 1]?.at ?? []).sort((a, b) => b - a);
  const gone = drops.length === holders.length ? drops[0] : undefined;
  return [
    ...(isStale && vote ? [{ step: vote.step, text: `${t(vote.claim.says)} ${ownCheckText(entry, 'stale', t)}` }] : []),
    ...(gone && gone > alarm.at ? [{ step: placeAt(trace, gone).step, text: t('check.gone', { write }) }] : []),
  ];
}
