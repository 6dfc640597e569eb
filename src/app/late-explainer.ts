import type { Explanation } from '../protocols/package';
import { lateData } from '../ui/late/late';
import { partLoader } from './registry';

/** The answers of a protocol to "Why?", without its panels. */
export const lateExplainer = lateData(async (protocol): Promise<Explanation['explainer'] | null> => {
  const explained = await partLoader.load('explain', protocol);
  return explained?.explanations[protocol]?.explainer ?? null;
});
