import { allPoints } from '../contract/crash-point';
import type { ProtocolEntry } from '../contract/entry';
import type { Sentence } from '../kernel/sentence';
import { loadCrashTable } from '../runs/crash-points/list';
import { quoted } from './quoted';

/** What the fragment of a link says about crash points. Null stands for a missing word. */
export interface CrashLink {
  /** `1` opens the panel, and `all` also shows all outcomes. */
  readonly panel: string | null;
  /** The id of the point to play. */
  readonly point: string | null;
}

const panelWord = /&crash-points=([^&]*)/;
const pointWord = /&crash=([^&]*)/;

export const crashLinkIn = (hash: string): CrashLink => ({
  panel: panelWord.exec(hash)?.[1] ?? null,
  point: pointWord.exec(hash)?.[1] ?? null,
});

export const withoutCrashLink = (hash: string): string => hash.replace(panelWord, '').replace(pointWord, '');

/** The end of a link. */
export const crashLinkText = ({ panel, point }: CrashLink): string =>
  (panel === null ? '' : `&crash-points=${panel}`) + (point === null ? '' : `&crash=${point}`);

export const opensPanel = ({ panel, point }: CrashLink): boolean => (panel === null ? point !== null : panel !== '0');

/** Why a run of this protocol cannot do what the link asks, or null. */
export async function crashLinkProblem(link: CrashLink, entry: ProtocolEntry): Promise<Sentence | null> {
  const { panel, point } = link;
  if (panel !== null && !['0', '1', 'all'].includes(panel))
    return { id: 'sharing.problem.crashPanel', values: { found: quoted(panel) } };
  if (point === null && !opensPanel(link)) return null;
  const table = await loadCrashTable(entry);
  if (table === null) return { id: 'sharing.problem.noCrashPoints', values: {} };
  const ids = allPoints(table).map(({ id }) => id);
  if (point === null || ids.includes(point)) return null;
  return { id: 'sharing.problem.crashPoint', values: { found: quoted(point), expected: ids.join(', ') } };
}
