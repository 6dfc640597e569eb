export interface Rate {
  readonly burst: number;
  readonly perSecond: number;
}

/** A token bucket: how much was used at a time in milliseconds. */
export interface Bucket {
  readonly used: number;
  readonly at: number;
}

export const freshBucket: Bucket = { used: 0, at: 0 };

export const usedAt = ({ used, at }: Bucket, { perSecond }: Rate, now: number): number =>
  Math.max(0, used - ((now - at) * perSecond) / 1000);

/** The bucket after one more use. Null if that exceeds the rate. */
export function spent(bucket: Bucket, rate: Rate, now: number): Bucket | null {
  const used = usedAt(bucket, rate, now) + 1;
  return used > rate.burst ? null : { used, at: now };
}
