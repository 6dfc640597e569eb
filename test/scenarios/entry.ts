import type { ProtocolEntry } from '../../src/engine/contract/entry';
import { createTranslator } from '../../src/engine/i18n/translator';
import { type Performance, perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import type { Script } from '../../src/engine/scenario/script';
import type { Voice } from '../../src/engine/scenario/transcript';
import { zookeeperEntry } from '../../src/protocols/zookeeper/entries';
import type { ZooKeeper } from '../../src/protocols/zookeeper/model/state';

export const entry: ProtocolEntry<ZooKeeper> = zookeeperEntry;
export const english: Voice = { language: 'en', words: createTranslator('en') };
/** Shows ids and values instead of texts, so that goldens do not change with the texts. */
export const plain: Voice = {
  language: 'en',
  words: (id, values = {}) => [id.replace(/^scenario\.(\w+\.)?/, ''), ...Object.values(values)].join(' '),
};

/** Parses a text, which must be correct. */
export function scriptOf(text: string, file = 'test.txt'): Script<ZooKeeper> {
  const read = readScript({ file, text }, [entry]);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.script;
}

export const performanceOf = (text: string): Performance<ZooKeeper> => perform(scriptOf(text));

/** The mistakes in a text, each as `line:column found -> expected`. */
export function problemsOf(text: string): readonly string[] {
  const read = readScript({ file: 'test.txt', text }, [entry]);
  if (read.ok) return [];
  return read.problems.map(({ line, column, found, expected }) => `${line}:${column} ${found} -> ${expected.id}`);
}
