/** Reads `20%`, below 100. */
export function readShare(text: string): number | null {
  const parts = /^(\d{1,2}(?:\.\d{1,6})?)%$/.exec(text);
  return parts === null ? null : Number((Number(parts[1]) / 100).toFixed(8));
}

export const writeShare = (share: number): string => `${Number((share * 100).toFixed(6))}%`;
