import type { Model } from '../engine/contract/model';
import type { Measured } from '../engine/runs/counted-write';
import type { Registry } from '../engine/runs/registry';
import type { BuildOffer } from '../engine/runs/start/cluster-draft';
import type { Explanation, ProtocolViews } from '../protocols/package';
import { packages } from '../protocols/packages';
import { explaining } from '../state/page/talk/speaker-notes';
import type { Overview } from '../ui/panels/panel';
import { costsOverviews } from './costs/overview';

export type ProtocolParts = Partial<Explanation> & ProtocolViews;

const loading = new Map<string, Promise<ProtocolParts>>();

/** Loads the parts of a protocol that the first picture does not need. Returns the same promise each time, as `use` requires. */
export function partsOf(protocol: string): Promise<ProtocolParts> {
  const known = loading.get(protocol) ?? load(protocol);
  loading.set(protocol, known);
  // Another attempt may succeed when the network is back.
  known.catch(() => loading.delete(protocol));
  return known;
}

async function load(protocol: string): Promise<ProtocolParts> {
  const found = packages.find(({ protocols }) => protocols.includes(protocol));
  const none = { panels: [], overview: null };
  const [parts, panels] = await Promise.all([found?.explain(), found?.panels?.()]);
  const explanation = parts?.explanations[protocol];
  if (explanation !== undefined) explaining.setState({ [protocol]: explanation.explainer });
  return { ...none, ...explanation, ...panels };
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
  const explained = await Promise.all(packages.map(({ explain }) => explain()));
  return explained
    .flatMap((each) => each.models ?? [])
    .filter((model) => entries.some(({ protocol }) => protocol.id === model.protocol.id));
}

/** By the id of the protocol. */
export async function loadExplainers({
  entries,
}: Pick<Registry, 'entries'>): Promise<ReadonlyMap<string, ProtocolParts['explainer']>> {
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
