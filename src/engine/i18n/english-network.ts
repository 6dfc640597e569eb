import network from './en/network.json' with { type: 'json' };
import type { Catalogue } from './translator';

export const englishNetwork: Catalogue = { network };
