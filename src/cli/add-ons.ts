import { existsSync, readdirSync } from 'node:fs';
import type { Readable } from 'node:stream';
import type { LanguageTag } from '../i18n/languages';
import type { Tool } from '../kernel/search-hints';
import type { Answer } from './answer';

/** A call of `ensemble NAME FILE... [--format FORMAT]`, where NAME is a folder of `src/add-ons`. The add-on checks its arguments. */
export interface AddOnRequest {
  readonly type: 'add-on';
  readonly name: string;
  readonly files: readonly string[];
  readonly format: string | null;
  readonly language: LanguageTag;
}

/** What `command.ts` of that folder exports. */
export type AddOnCommand = (request: AddOnRequest, input: () => Readable) => Promise<Answer>;

const folder = new URL('../add-ons/', import.meta.url);

/** Each add-on, with the name of its catalogue and the folder that has its `words`. */
export const addOns: readonly { readonly name: string; readonly catalogue: string; readonly home: string }[] = (
  existsSync(folder) ? readdirSync(folder) : []
)
  .map((name) => ({ name, catalogue: `${name}-add-on`, home: new URL(`${name}/`, folder).href }))
  .filter(({ home }) => existsSync(new URL('words', home)));

// The bundler includes every file that fits these two patterns.
export const loadCommand = async (name: string): Promise<AddOnCommand> =>
  (await import(`../add-ons/${name}/command.ts`)).command;
export const loadTool = async (name: string): Promise<Tool> => (await import(`../add-ons/${name}/tool.ts`)).tool;
