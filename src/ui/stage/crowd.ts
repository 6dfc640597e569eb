import type { Place, Token } from '../../engine/contract/story';
import { isVote, shortLabel } from '../../engine/story/ballot-text';
import { paintOf } from './era-colour';
import { inscriptionOf } from './mark';

/** How the small messages look: with a label, or only as a shape. */
export interface CrowdLook {
  readonly height: number;
  /** The height of a vote with its detail. */
  readonly labelHeight: number;
  /** Longer labels are left out. */
  readonly mostLetters: number;
}

/** On a phone, the long labels of a broadcast would cover each other. */
export const crowdLabel = ({ form, label }: Pick<Token, 'form' | 'label'>, { mostLetters }: CrowdLook): string =>
  label.length <= mostLetters ? label : mostLetters === 0 ? '' : form === 'question' ? '?' : '…';

export interface CrowdMark extends Pick<Token, 'form' | 'label' | 'era' | 'final'> {
  readonly height: number;
  readonly opacity: number;
}

/** How a message looks in the crowd. The votes for which there is no room must not hide the others. */
export function crowdMark(token: Token, look: CrowdLook, isLabelled: boolean): CrowdMark {
  const { form, final } = token;
  const mark = { form, final, era: paintOf(token), opacity: token.detail && !isLabelled ? 0.45 : 0.75 };
  if (isLabelled) return { ...mark, label: shortLabel(token), height: look.labelHeight };
  if (!isVote(token)) return { ...mark, label: crowdLabel(token, look), height: look.height };
  const label = look.mostLetters === 0 ? '' : crowdLabel({ form, label: inscriptionOf(token, look.height).bold }, look);
  // A pill is wider than the other shapes, and a large election must not fill the sky.
  return { ...mark, label, height: look.height * (label === '' ? 0.7 : 1) };
}

/** Up to this many servers, every message is an SVG element. */
const mostServers = 9;
/** In a larger cluster, SVG elements for more messages than this would cost frames. */
const mostElements = 160;

/** Whether a cluster can need the canvas. Its clients, which have no disk, do not count. */
export const isLargeCluster = (places: readonly Pick<Place, 'isDiskless'>[]): boolean =>
  places.filter(({ isDiskless }) => !isDiskless).length > mostServers;

/** Whether the canvas paints the small messages. */
export const isPainted = (places: readonly Pick<Place, 'isDiskless'>[], messageCount: number): boolean =>
  isLargeCluster(places) && messageCount > mostElements;
