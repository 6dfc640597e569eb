import { entries } from '../../../../cli/entries';
import { createTranslator } from '../../../../engine/i18n/translator';
import { toArray } from '../../../../engine/kernel/vector';
import { perform } from '../../../../engine/scenario/play';
import { tell } from '../../../../engine/story/telling';
import { scriptOf } from '../../../shared/test/script';

export const translate = createTranslator('en');

/** Runs commands, and returns the trace and everything that the page says about it. */
export function told(setup: string, ...commands: readonly string[]) {
  const script = scriptOf(['---', setup, '---', ...commands].join('\n'), entries);
  const { trace } = perform(script);
  const { story } = script.entry;
  const said = toArray(tell(trace, story).scenes).flatMap(({ claim: { says, because } }) =>
    [says, because].flatMap((each) => (each === null ? [] : [translate(each.id, each.values)])),
  );
  return { trace, said, story };
}
