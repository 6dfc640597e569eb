import { ownValue } from '../../../engine/kernel/own-value';
import type { Findable } from './findable';
import type { Reader } from './library';
import cues from './synonyms/cues.json' with { type: 'json' };
import english from './synonyms/en.json' with { type: 'json' };
import chinese from './synonyms/zh-CN.json' with { type: 'json' };

export type ActionName = keyof typeof english.actions;

/** What the page can do with any run. The text of each is `find.action.<name>`. */
export const actionNames = Object.keys(english.actions) as readonly ActionName[];

/** What the page calls these. The search would skip the main word, or take it for a subject. */
const captions: Readonly<Record<string, readonly string[]>> = {
  build: ['Edit the start', '编辑初始状态'],
  startOver: ['Start over', 'Reset', '重来', '重置', '重新开始', '从头开始'],
  algorithm: ['Algorithm', 'Algorithm view', '算法', '算法视图'],
};

export const commandFindables = (reader: Reader): readonly Findable[] =>
  actionNames.map((name) => actionFindable(name, reader));

function actionFindable(name: ActionName, { t }: Reader): Findable {
  const what = t(`find.action.${name}`);
  return {
    kind: 'command',
    id: name,
    title: what,
    answer: '',
    texts: { terms: [english.actions[name], chinese.actions[name]] },
    names: [what, ...(ownValue(captions, name) ?? [])],
    cues: ownValue(cues, name),
  };
}
