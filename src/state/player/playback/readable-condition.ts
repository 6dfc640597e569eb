/** A condition for people: `time 12292010us` becomes "time 12.3 s". */
export const readableCondition = (text: string): string =>
  text.replace(/\b(\d+)us\b/g, (_, digits: string) => {
    const [span, unit] = Number(digits) < 1e6 ? [Number(digits) / 1e3, 'ms'] : [Number(digits) / 1e6, 's'];
    return `${Math.round(span * 10) / 10} ${unit}`;
  });
