import { cpSync } from 'node:fs';

/**
 * Copies a folder or a file. With a filter, Node avoids its native code, which ends the process on Windows if the path of the source
 * is not ASCII (nodejs/node, issue 54476).
 * @type {(source: string, target: string, options?: import('node:fs').CopySyncOptions) => void}
 */
export const copyFolder = (source, target, options = {}) =>
  cpSync(source, target, { recursive: true, filter: () => true, ...options });
