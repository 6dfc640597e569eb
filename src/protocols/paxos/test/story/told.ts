import { entries } from '../../../../cli/entries';
import { createTranslator } from '../../../../i18n/translator';
import { toArray } from '../../../../kernel/vector';
import { perform } from '../../../../scenario/play';
import { tell } from '../../../../story/telling';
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
