import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createTranslator } from '../engine/i18n/translator';
import type { Request } from './arguments';
import { builtPage, isBuilt, isHashed } from './built-page';
import type { Answer } from './contract';
import { errorCode } from './error-code';
import { showProgress } from './progress';
import { refuse } from './refuse';
import { replaceFile } from './replace-file';

/**
 * Copies the page into a folder. It replaces only the files of an earlier Ensemble, and deletes nothing: open tabs still
 * need the old scripts.
 */
export function site({ folder, language }: Extract<Request, { readonly type: 'site' }>, page = builtPage): Answer {
  if (!isBuilt(page)) return refuse(language, 'cli.notBuilt');
  try {
    if (existsSync(folder) && !statSync(folder).isDirectory()) return refuse(language, 'cli.notFolder', { folder });
    const changed = filesOf(page).filter((path) => !isSame(join(page, path), join(folder, path)));
    const isUpdate = isEnsemble(folder);
    const foreign = changed.map((path) => join(folder, path)).find((path) => isInTheWay(path, isUpdate));
    if (foreign !== undefined) return refuse(language, 'cli.foreignFile', { file: foreign });
    for (const [done, path] of changed.entries()) {
      showProgress('cli.progress.copying', { done, all: changed.length });
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      replaceFile(join(folder, path), [readFileSync(join(page, path))]);
    }
    const said = createTranslator(language)(isUpdate ? 'cli.siteUpdated' : 'cli.siteWritten', { folder });
    return { status: 0, output: [`${said}\n`], errors: [] };
  } catch (error) {
    return refuse(language, 'cli.fileUnwritable', { file: folder, reason: errorCode(error) });
  }
}

/** A file comes after those that it names, so that the site works at every moment of an update. */
function filesOf(page: string): readonly string[] {
  const rank = (path: string): number => (isHashed(path) ? -2 : ['index.html', 'sw.js'].indexOf(path));
  return readdirSync(page, { recursive: true, encoding: 'utf8' })
    .filter((path) => isFile(join(page, path)))
    .toSorted((a, b) => rank(a) - rank(b));
}

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

const isSame = (source: string, target: string): boolean =>
  isFile(target) && readFileSync(source).equals(readFileSync(target));

function isInTheWay(path: string, isUpdate: boolean): boolean {
  const found = lstatSync(path, { throwIfNoEntry: false });
  return found !== undefined && !(isUpdate && found.isFile());
}

/** Every release has this manifest. So a copy of `dist` counts too. */
function isEnsemble(folder: string): boolean {
  const manifest = join(folder, 'manifest.webmanifest');
  return isFile(manifest) && /"name":\s*"Ensemble"/.test(readFileSync(manifest, 'utf8'));
}
