/** A duration in two digits: "29 ms", "300 ms", "1.2 s", "10 s". So 99 ms and 101 ms look alike. */
export function durationText(microseconds: number): string {
  const milliseconds = microseconds / 1000;
  if (milliseconds < 99.5) return `${Math.round(milliseconds)} ms`;
  if (milliseconds < 995) return `${Math.round(milliseconds / 10) * 10} ms`;
  const seconds = milliseconds / 1000;
  return `${seconds < 9.95 ? Math.round(seconds * 10) / 10 : Math.round(seconds)} s`;
}
