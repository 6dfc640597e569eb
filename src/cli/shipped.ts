import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packages } from '../protocols/packages';

export interface Shipped {
  readonly id: string;
  readonly path: string;
}

/** The text files in this folder of every protocol, ordered by protocol and id. */
export const shippedIn = (name: 'scenarios' | 'questions' | 'background' | 'archive/questions'): readonly Shipped[] =>
  packages.flatMap(({ home }) => {
    const folder = fileURLToPath(new URL(name, home));
    const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.txt')) : [];
    return files.sort().map((file) => ({ id: file.replace(/\.txt$/, ''), path: join(folder, file) }));
  });

export const shippedScenarios = (): readonly Shipped[] => shippedIn('scenarios');

/** For the id of each shipped scenario, the name of its package. */
export const scenarioHomes = (): ReadonlyMap<string, string> =>
  new Map(shippedScenarios().map(({ id, path }) => [id, basename(join(path, '../..'))]));
