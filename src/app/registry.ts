import type { ProtocolEntry } from '../engine/contract/entry';
import type { LanguageTag } from '../engine/i18n/languages';
import { addTextSource, loadTexts, textSourceOf } from '../engine/i18n/load-texts';
import type { Registry } from '../engine/runs/registry';
import type { ProtocolFiles, ProtocolPackage } from '../protocols/package';
import { packages } from '../protocols/packages';
import type { PageStore } from '../state/page/contract';
import { runsOf } from '../state/page/current-run';
import { inCourse } from '../state/player/start/in-course';
import type { PartLoader } from '../ui/panels/part-loader';
import type { AddOns } from '../ui/views/add-ons';
import { createPartLoader } from './create-part-loader';
import { tabRuns } from './protocol-tabs';

/** What the runs of each package need, as far as it has loaded. */
const loaded = new Map<ProtocolPackage, Registry & { readonly addOns?: AddOns | undefined }>();
const withTexts = new Set<ProtocolPackage>();
const complete = new Set<ProtocolPackage>();

/** All protocols and scenarios that have loaded so far. */
export function loadedRegistry(): Registry {
  const registries = packages.flatMap((each) => loaded.get(each) ?? []);
  return {
    entries: registries.flatMap(({ entries }) => entries),
    scenarios: registries.flatMap(({ scenarios }) => scenarios),
    tabRuns,
    load: async (protocol, language) => {
      await loadPackages(language, [protocol]);
      await loadTexts(language);
      return loadedRegistry();
    },
  };
}

export const addOnsOf = ({ story }: ProtocolEntry): AddOns | undefined =>
  [...loaded.values()].find(({ entries }) => entries.some((entry) => entry.story === story))?.addOns;

export const partLoader: PartLoader = createPartLoader(packages, loadPackages);

/** Registers a package with only some of its scenarios. The others load on demand. */
export function addPartly(owner: ProtocolPackage, files: ProtocolFiles, registry: Registry): void {
  addTexts(owner, files);
  loaded.set(owner, registry);
}

/** Loads these protocols, or all, with their scenarios and texts. The players can then open them. */
export async function loadProtocols(page: PageStore, names?: readonly string[]): Promise<Registry> {
  await loadPackages(page.getState().language, names);
  await loadTexts(page.getState().language);
  for (const run of runsOf(page.getState())) run.getState().know(loadedRegistry());
  return loadedRegistry();
}

async function loadPackages(language: LanguageTag, names?: readonly string[]): Promise<void> {
  // A package that adds to the texts of another needs that one, too.
  const isWanted = ({ name, protocols }: ProtocolPackage): boolean =>
    protocols.some((protocol) => names?.includes(protocol) ?? true) ||
    packages.some((each) => each.catalogue === name && isWanted(each));
  await Promise.all(
    packages.filter((each) => isWanted(each) && !complete.has(each)).map((each) => loadWhole(each, language)),
  );
}

async function loadWhole(wanted: ProtocolPackage, language: LanguageTag): Promise<void> {
  const loadScenarios = async (): ReturnType<ProtocolFiles['scenarios']> => {
    const { files } = await wanted.files();
    addTexts(wanted, files);
    return (await Promise.all([files.scenarios(), loadTexts(language)]))[0];
  };
  const [{ scenarios, groups }, { entries }, own] = await Promise.all([
    loadScenarios(),
    wanted.load(),
    wanted.addOns?.(),
  ]);
  const sources = Object.entries(scenarios).map(([path, parts]) => ({ id: baseName(path), parts }));
  loaded.set(wanted, { entries, scenarios: sources.toSorted(inCourse(groups)), addOns: own?.addOns });
  complete.add(wanted);
}

function addTexts(owner: ProtocolPackage, files: ProtocolFiles): void {
  if (!withTexts.has(owner)) addTextSource(textSourceOf(files.texts(), () => owner.catalogue ?? owner.name));
  withTexts.add(owner);
}

/** `./main.txt` is `main`. */
const baseName = (path: string): string => path.replace(/^.*\/|\.\w+(?:\?.*)?$/g, '');
