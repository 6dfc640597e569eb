import type { ViewName } from '../../engine/story/view-names';
import type { Kind, Measures } from '../layout/measures';
import type { Box } from './box';

export type BandMeasures = Measures & Required<Pick<Measures, 'band'>>;

/** What decides how the stage and the band share a page. */
export interface Content {
  readonly view: ViewName | null;
  /** An embed can do without the views. */
  readonly hasViews: boolean;
  /** The number of logs, if the view shows them. */
  readonly logs: number;
}

/** The height of the controls. On a phone they are below the view, and begin at `phoneBar`. */
export const barHeights: Readonly<Record<Kind, number>> = { laptop: 66, projector: 46, compact: 52, phone: 141 };
const phoneBar = 655;
const padding: Readonly<Record<Kind, number>> = { laptop: 12, projector: 4, compact: 6, phone: 4 };

/** Where the view of a band is. */
export function viewBox({ kind, width, height, margin, band }: BandMeasures): Box {
  const top = band.top + (kind === 'phone' ? padding.phone : barHeights[kind]);
  const bottom = kind === 'phone' ? phoneBar : height - padding[kind];
  return { left: margin, top, width: width - 2 * margin, height: bottom - top };
}

/** The upper edges of the sky, the cards and the band. */
const edges = {
  laptop: { sky: 178, card: 338, band: 560 },
  projector: { sky: 126, card: 244, band: 456 },
} as const;

const logHeight = 32;
const heightOfLogs = (count: number): number => (count + 1) * logHeight;

/** Divides a whole page between the stage and the band. */
export function withBand(page: Measures, content: Content): BandMeasures {
  if (page.kind === 'phone') return withSheet(page, content);
  const { sky, card, band } = edges[page.kind === 'projector' ? 'projector' : 'laptop'];
  const usual: BandMeasures = {
    ...page,
    sky: { ...page.sky, top: sky },
    card: { ...page.card, top: card },
    band: { top: band, view: content.view },
  };
  return heightOfLogs(content.logs) <= viewBox(usual).height ? usual : withoutDisks(usual);
}

/** The band takes the room of the disks. */
export const withoutDisks = (measures: BandMeasures): BandMeasures => ({
  ...measures,
  hidesDisks: true,
  band: { ...measures.band, top: measures.band.top - measures.card.disk },
});

/** What the sky of a phone gains from a closed sheet, and loses to a high one. */
const [skyGain, skyLoss] = [90, 36];
/** Above a high sheet, there is room for a claim and its reason. */
const briefTalk = 88;
const zoomedWidth = 600;

/** The sheet of a phone opens as far as its view needs. */
function withSheet(page: Measures, { view, hasViews, logs }: Content): BandMeasures {
  const cardsAt = (shift: number): Measures => ({ ...page, card: { ...page.card, top: page.card.top + shift } });
  // In a frame or a zoomed window, a higher sky would push the claim out of sight.
  const gain = hasViews && page.width < zoomedWidth ? skyGain : 0;
  if (view === null) return { ...cardsAt(gain), band: { top: phoneBar - 10, view } };
  const low: BandMeasures = { ...page, band: { top: page.time.top, view } };
  if (view === 'time') return low;
  const middle = withoutDisks(low);
  if (view === 'logs' && heightOfLogs(logs) <= viewBox(middle).height) return middle;
  const stage = { ...cardsAt(-skyLoss), hidesDisks: true };
  return { ...stage, band: { top: cardsEnd(stage) + briefTalk, view, isHigh: true } };
}

export const cardsEnd = ({ card, hidesDisks }: Measures): number =>
  card.top + card.memory + (hidesDisks ? 0 : card.disk);
