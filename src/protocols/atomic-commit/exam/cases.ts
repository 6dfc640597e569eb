import type { Case, Draw } from '../../../engine/contract/exam';
import { clusterSize, nearbyNumbers, oneOf } from '../../shared/draws';

/** The coordinator stops counting at the first No, at the last Yes, and at its timeout. */
export function decide(draw: Draw, size: number): Case {
  const participants = draw(0, 9) === 0 ? 1 : clusterSize(draw, size);
  const yes = draw(0, participants);
  const input = { yes, no: 0, participants, timedOut: false };
  if (yes === participants) return [input, 'commit'];
  return oneOf<Case>(draw, [
    [input, 'wait'],
    [{ ...input, no: 1 }, 'abort'],
    [{ ...input, timedOut: true }, 'abort'],
  ]);
}

export const inDoubt = (draw: Draw, size: number): Case => [
  { attempts: nearbyNumbers(draw, size)(), restarted: draw(0, 1) === 1 },
  'ask',
];

/** Running participants are at most one state apart (Skeen), and a backup that asks has not decided. */
export function terminate(draw: Draw, size: number): Case {
  const participants = clusterSize(draw, size);
  const [own, neighbour, ifAlike, ifMixed] = oneOf(draw, [
    ['uncertain', 'aborted', 'abort', 'abort'],
    ['uncertain', 'precommitted', 'abort', 'precommit'],
    ['precommitted', 'uncertain', 'precommit', 'precommit'],
    ['precommitted', 'committed', 'precommit', 'commit'],
  ] as const);
  const others = Array.from({ length: draw(0, participants - 1) }, () => oneOf(draw, [own, neighbour]));
  return [{ states: [own, ...others], participants }, others.includes(neighbour) ? ifMixed : ifAlike];
}
