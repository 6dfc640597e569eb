import type { ProtocolEntry } from '../../engine/contract/entry';
import type { LanguageTag } from '../../engine/i18n/languages';
import type { PartName, ProtocolParts } from './protocol-parts';

export interface PartLoader {
  has(name: PartName, protocol: string): boolean;
  /** Null if the protocol has no such part. With a language, it also waits for the texts. After a failure, the next call tries again. */
  load<Name extends PartName>(
    name: Name,
    protocol: string,
    language?: LanguageTag,
  ): Promise<ProtocolParts[Name] | null>;
  /** The part, if it has already loaded. */
  peek<Name extends PartName>(name: Name, protocol: string): ProtocolParts[Name] | null;
  /** Calls the listener whenever a part arrives. */
  subscribe(listener: () => void): () => void;
}

/** Views may not import protocols, so the app passes its loader in. It is no React context, because keys and exports need it too. */
export let partLoader: PartLoader = {
  has: () => false,
  load: async () => null,
  peek: () => null,
  subscribe: () => () => undefined,
};

export function setPartLoader(loader: PartLoader): void {
  partLoader = loader;
}

/** A run that was observed in real logs has run none of our code, so it has no pseudo-code and no memory to look into. */
export const runHasPart = (name: 'algorithms' | 'inside', { protocol, continued }: ProtocolEntry): boolean =>
  continued === undefined && partLoader.has(name, protocol.id);
