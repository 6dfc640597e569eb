import { entries } from '../../../cli/entries';
import { toArray } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { tell } from '../../../engine/story/telling';
import { scriptOf } from './script';

/** A run with this front matter and these commands, and every claim that the page makes about it. */
export function saidIn(frontMatter: string, commands: string) {
  const script = scriptOf(`---\n${frontMatter}\n---\n${commands}\n`, entries);
  const { trace } = perform(script);
  const claims = toArray(tell(trace, script.entry.story).scenes).map(({ claim }) => claim);
  /** The names of their reasons, such as `sync.drop`. */
  const reasons = claims.map(({ because }) => because?.id.replace(/.*?because\./, ''));
  return { trace, claims, reasons };
}
