export const writeShare = (share: number): string => `${Number((share * 100).toFixed(6))}%`;
