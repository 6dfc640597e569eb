import { showProgress } from './progress';

const pieceLength = 65_536;

/** Joins short texts, so that a long output needs few writes, starts early and does not fill the memory. */
export function* inPieces(texts: Iterable<string>): Generator<string> {
  let piece = '';
  let written = 0;
  for (const text of texts) {
    piece += text;
    if (piece.length < pieceLength) continue;
    yield piece;
    written += Buffer.byteLength(piece);
    showProgress('cli.progress.written', { kilobytes: Math.round(written / 1000) });
    piece = '';
  }
  if (piece !== '') yield piece;
}
