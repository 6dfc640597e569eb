import type { Translate } from '../../i18n/translator';
import { repeat } from '../../kernel/run';
import type { Place } from '../../kernel/story';
import { last, toArray } from '../../kernel/vector';
import { placeAt } from '../../player/advance';
import { foresee } from '../../player/foresee';
import type { StepNote } from '../../scenario/write-acts';
import { tell } from '../../story/telling';
import type { FoundRun } from './found-run';
import type { Planned } from './plan';
import { confirmationIn } from './row-words';
import { ownCheckText } from './words';

/** Notes about a committed write that gets lost: when its client was told, and when it is gone. The alarm would hide that. */
export function aftermathOf(plan: Planned, run: FoundRun['run'], t: Translate): readonly StepNote[] {
  const { entry } = plan;
  const trace = foresee(repeat(entry.protocol, run), entry);
  const { scenes, lanes } = tell(trace, entry.story);
  const alarm = last(scenes);
  const write = alarm?.claim.says.values.committed;
  if (alarm?.claim.tone !== 'broken' || write === undefined) return [];
  const has = ({ place }: { readonly place: Place }): boolean =>
    place.cells.some(({ label, where }) => label === write && where !== 'missing');
  const holders = lanes.map(({ spans }) => toArray(spans)).filter((spans) => spans.some(has));
  const drops = holders.flatMap((spans) => spans[spans.findLastIndex(has) + 1]?.at ?? []).sort((a, b) => b - a);
  const gone = drops.length === holders.length ? drops[0] : undefined;
  const text = ownCheckText(entry, 'gone', t, { write });
  const confirmed = confirmationIn(plan, trace).flatMap(({ step, says }) => {
    const told = toArray(scenes).find((scene) => scene.step === step && scene !== alarm);
    return told ? [{ step, text: `${t(told.claim.says)} ${t(says)}` }] : [];
  });
  return [...confirmed, ...(gone && gone > alarm.at && text ? [{ step: placeAt(trace, gone).step, text }] : [])];
}
