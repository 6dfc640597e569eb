import { entries, files, parts } from 'virtual:first-protocol';
import type { Registry } from '../engine/runs/registry';
import { packages } from '../protocols/packages';
import { setPartLoader } from '../ui/panels/part-loader';
import { addPartly, loadedRegistry, partLoader } from './registry';

/** What the page starts with: the first protocol, and its first scenario. */
export function firstRegistry(): Registry {
  const [first] = packages;
  addPartly(first, files, { entries, scenarios: [{ id: first.firstScenario, parts }] });
  setPartLoader(partLoader);
  return loadedRegistry();
}
