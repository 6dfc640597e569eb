import loaders from 'virtual:built';
import type { BuiltFiles } from './built-files';

export const loadBuilt = async <Name extends keyof BuiltFiles>(name: Name): Promise<BuiltFiles[Name]> =>
  (await loaders[name]()).default as BuiltFiles[Name];
