import { createStore } from 'zustand/vanilla';
import type { LanguageTag } from '../engine/i18n/languages';
import { addTextSource, loadTexts, textSourceOf } from '../engine/i18n/load-texts';
import type { ProtocolPackage } from '../protocols/package';
import type { PartLoader } from '../ui/panels/part-loader';
import type { PartName, ProtocolParts } from '../ui/panels/protocol-parts';

/** The one way in which the page loads a part of a protocol. `loadPackages` loads what the runs of these protocols need. */
export function createPartLoader(
  packages: readonly ProtocolPackage[],
  loadPackages: (language: LanguageTag, protocols: readonly string[]) => Promise<void>,
): PartLoader {
  const loaded = createStore<Readonly<Record<string, Partial<ProtocolParts>>>>()(() => ({}));
  // A protocol can borrow a part from the package that replaces it: plain ZooKeeper has the console of its service.
  const ownerOf = (name: PartName, protocol: string): ProtocolPackage | undefined =>
    packages.find(({ parts, protocols }) => parts[name] && protocols.includes(protocol)) ??
    packages.find(({ parts, replaces }) => parts[name] && replaces?.protocol === protocol);
  const peek: PartLoader['peek'] = (name, protocol) =>
    loaded.getState()[ownerOf(name, protocol)?.name ?? '']?.[name] ?? null;
  // The browser shares the download between calls, and nothing is stored before it has succeeded.
  const load: PartLoader['load'] = async (name, protocol, language) => {
    const owner = ownerOf(name, protocol);
    if (owner === undefined) return null;
    const isBorrowed = !owner.protocols.includes(protocol);
    const [part] = await Promise.all([
      owner.parts[name]?.(),
      isBorrowed && language && loadPackages(language, owner.protocols),
    ]);
    if (part && peek(name, protocol) === null) {
      if ('texts' in part) addTextSource(textSourceOf(part.texts(), part.catalogueOf));
      loaded.setState((all) => ({ [owner.name]: { ...all[owner.name], [name]: part } }));
    }
    if (language) await loadTexts(language);
    return peek(name, protocol);
  };
  return { has: (name, protocol) => ownerOf(name, protocol) !== undefined, load, peek, subscribe: loaded.subscribe };
}
