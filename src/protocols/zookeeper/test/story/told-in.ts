import { expect } from 'vitest';
import { scriptOf } from '../../../../../test/scenarios/entry';
import { createTranslator } from '../../../../engine/i18n/translator';
import { toArray } from '../../../../engine/kernel/vector';
import { perform } from '../../../../engine/scenario/play';
import { tell } from '../../../../engine/story/telling';
import { writtenOut } from '../../../../engine/trace-formats/written-out';
import { story } from '../../explain/story/story';
import { toldRun } from './told-run';

const translate = createTranslator('en');

/** The story of a run of these commands, written out in English. All of it must be true. */
export function toldIn(...commands: readonly string[]): readonly string[] {
  const { trace } = perform(scriptOf(commands.join('\n'), 'test.txt'));
  expect(toldRun(trace).problems).toEqual([]);
  return toArray(tell(trace, story).scenes).flatMap(({ claim: { says, because, chapter } }) =>
    [chapter, writtenOut(says), because].flatMap((each) => (each === null ? [] : [translate(each.id, each.values)])),
  );
}
