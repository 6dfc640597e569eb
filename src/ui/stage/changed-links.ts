import type { Translate } from '../../engine/i18n/translator';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { hasUsualLatency, hasUsualLoss, timeOf } from '../../engine/kernel/timing-changes';
import type { Link, Timing } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { rangeText } from '../../engine/text/range-text';

/** Links that differ from the setup in the same way. The ends are positions, and null stands for all processes. */
export interface ChangedLinks {
  readonly from: number | null;
  readonly to: number | null;
  readonly label: string;
}

/** All links together if they are alike, then all links of a process, and then single ones. */
export function changedLinks({ links, setup: { timing } }: AnyWorld, words: Translate): readonly ChangedLinks[] {
  const single: { readonly from: number; readonly to: number; readonly label: string }[] = [];
  for (const [from, own] of links.entries())
    for (let to = from + 1; to < own.length; to++) {
      const label = labelOf(own[to], timing, words);
      if (label !== null) single.push({ from, to, label });
    }
  const others = links.length - 1;
  if (single.length < 2) return single;
  const shared = (some: typeof single, count: number): string | undefined =>
    some.length === count && some.every(({ label }) => label === some[0]?.label) ? some[0]?.label : undefined;
  const ofAll = shared(single, (others * (others + 1)) / 2);
  if (ofAll !== undefined) return [{ from: null, to: null, label: ofAll }];
  const ofEach = links.map((_, i) =>
    shared(
      single.filter(({ from, to }) => from === i || to === i),
      others,
    ),
  );
  return [
    ...ofEach.flatMap((label, from) => (label === undefined ? [] : { from, to: null, label })),
    ...single.filter(({ from, to }) => (ofEach[from] ?? ofEach[to]) === undefined),
  ];
}

function labelOf(link: Link<ProtocolTypes> | undefined, timing: Timing, words: Translate): string | null {
  if (link === undefined) return null;
  const time = link.slowness === 1 && hasUsualLatency(link, timing) ? null : rangeText(timeOf(link));
  const loss = hasUsualLoss(link, timing)
    ? null
    : words('story.stage.loss', { percent: Number((link.loss * 100).toFixed(2)) });
  return time !== null && loss !== null ? words('story.stage.timeAndLoss', { time, loss }) : (time ?? loss);
}
