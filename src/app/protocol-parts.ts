import type { Model } from '../engine/contract/model';
import type { Measured } from '../engine/runs/counted-write';
import type { Registry } from '../engine/runs/registry';
import type { BuildOffer } from '../engine/runs/start/cluster-draft';
import type { Explanation, ProtocolViews } from '../protocols/package';
import type { Overview } from '../ui/panels/panel';
import { costsOverviews } from './costs/overview';
import { partLoader } from './registry';

export type ToolParts = Partial<Explanation> & ProtocolViews;

/** The explanation and the panels of a protocol, which most tools need together. */
export async function partsOf(protocol: string): Promise<ToolParts> {
  const [explained, panels] = await Promise.all([
    partLoader.load('explain', protocol),
    partLoader.load('panels', protocol),
  ]);
  return { panels: [], overview: null, ...explained?.explanations[protocol], ...panels };
}

/** The tables that compare many runs, of one family of protocols or of all, and the tools of each protocol. */
export async function loadOverviews({ entries }: Registry): Promise<readonly Overview[]> {
  const parts = await Promise.all(entries.map(({ protocol }) => partsOf(protocol.id)));
  const measured = await loadMeasured({ entries });
  const own = parts.flatMap(({ overview, tools = [] }) => (overview === null ? tools : [overview, ...tools]));
  return [...costsOverviews(measured), ...new Set(own)];
}

/** What the checker knows about these protocols. */
export async function loadModels({ entries }: Pick<Registry, 'entries'>): Promise<readonly Model[]> {
  const explained = await Promise.all(entries.map(({ protocol }) => partLoader.load('explain', protocol.id)));
  return [...new Set(explained)]
    .flatMap((each) => each?.models ?? [])
    .filter((model) => entries.some(({ protocol }) => protocol.id === model.protocol.id));
}

/** By the id of the protocol. */
export async function loadExplainers({
  entries,
}: Pick<Registry, 'entries'>): Promise<ReadonlyMap<string, ToolParts['explainer']>> {
  const parts = await Promise.all(entries.map(({ protocol }) => partsOf(protocol.id)));
  return new Map(entries.map(({ protocol }, i) => [protocol.id, parts[i]?.explainer]));
}

/** The protocols that say how to count the costs of a write. */
export async function loadMeasured({ entries }: Pick<Registry, 'entries'>): Promise<readonly Measured[]> {
  const parts = await Promise.all(entries.map(({ protocol }) => partsOf(protocol.id)));
  return entries.flatMap((entry, i) => {
    const measure = parts[i]?.measure;
    return measure === undefined ? [] : [{ entry, measure }];
  });
}

/** The protocols for which the user can build a cluster. */
export async function loadOffers({ entries }: Pick<Registry, 'entries'>): Promise<readonly BuildOffer[]> {
  const parts = await Promise.all(entries.map(({ protocol }) => partsOf(protocol.id)));
  return entries.flatMap((entry, i) => {
    const form = parts[i]?.form;
    return form === undefined ? [] : [{ entry, form }];
  });
}
