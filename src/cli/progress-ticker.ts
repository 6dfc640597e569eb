/** A shorter wait needs no explanation. */
export const quietMs = 1000;
const tickMs = 200;

export const erasure = '\r\x1b[K';

/** A line that wraps could not be rewritten, so the terminal must cut it off instead. */
const unwrapped = (text: string): string => `\x1b[?7l${text}\x1b[?7h`;

/** Keeps rewriting one line with the latest text and the time since `startedAt`. The result takes the next text. */
export function startTicker(write: (text: string) => void, startedAt: number): (text: string) => void {
  let latest = '';
  let drawn = '';
  setInterval(() => {
    const waitedMs = Date.now() - startedAt;
    const line = `${latest} (${Math.floor(waitedMs / 1000)} s)`;
    if (waitedMs < quietMs || line === drawn) return;
    drawn = line;
    write(erasure + unwrapped(line));
  }, tickMs);
  return (text) => {
    latest = text;
  };
}
