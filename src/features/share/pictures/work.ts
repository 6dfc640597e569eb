import { inParts } from '../../../ui/hooks/in-parts';
export interface Work {
  /** Reports the progress from 0 to 1. */
  report(share: number): void;
  readonly signal: AbortSignal;
}

/** Collects the pieces of a long text, while the page responds. */
export const gathered = (pieces: Iterable<string>, { signal }: Pick<Work, 'signal'>): Promise<readonly string[]> =>
  inParts(gather(pieces), signal);

function* gather(pieces: Iterable<string>): Generator<void, readonly string[]> {
  const parts: string[] = [];
  for (const piece of pieces) {
    parts.push(piece);
    yield;
  }
  return parts;
}
