import type { Instant } from '../../engine/kernel/ids';

const narrowSpace = '\u202f';

/** Milliseconds with all microseconds. A space separates thousands: `2 341.206`. */
export function timeText(instant: Instant): string {
  const whole = Math.floor(instant / 1000);
  const grouped = String(whole).replace(/\B(?=(\d{3})+$)/g, narrowSpace);
  return `${grouped}.${String(Math.floor(instant % 1000)).padStart(3, '0')}`;
}
