import type { Explanation } from '../protocols/package';
import { packages } from '../protocols/packages';
import { lateData } from '../ui/late/late';

/** The answers of a protocol to "Why?", without its panels. */
export const lateExplainer = lateData(async (protocol): Promise<Explanation['explainer'] | null> => {
  const explained = await packages.find(({ protocols }) => protocols.includes(protocol))?.explain();
  return explained?.explanations[protocol]?.explainer ?? null;
});
