/** How many lines back the user has gone, and the unfinished line from before. */
export interface Recall {
  readonly back: number;
  readonly draft: string;
}
interface Recalled {
  readonly line: string;
  readonly recall: Recall;
}

/**
 * Recalls an earlier line, or with -1 a later one. It stays at the oldest line, and after the newest comes the unfinished line. The
 * newest line is the last in `log`.
 */
export function recalled({ back, draft }: Recall, shown: string, log: readonly string[], by: 1 | -1): Recalled {
  const next = Math.min(Math.max(back + by, 0), log.length);
  const kept = back === 0 ? shown : draft;
  return { line: log[log.length - next] ?? kept, recall: { back: next, draft: kept } };
}
