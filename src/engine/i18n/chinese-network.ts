import type { Catalogue } from './translator';
import network from './zh-CN/network.json' with { type: 'json' };

export const chineseNetwork: Catalogue = { network };
