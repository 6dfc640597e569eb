import type { Face } from '../../engine/contract/story';
import type { Wire } from './wires-in';

/** What the card at this position must say in words, because no whole wire shows it. */
export function unwiredFace(face: Face, position: number, wires: readonly Wire[]): Face {
  const { lines = [], wireLines } = face;
  const isWired = wires.some(({ follower, fault }) => follower === position && fault === null);
  return wireLines && isWired ? { ...face, lines: lines.filter((line) => !wireLines.includes(line)) } : face;
}
