import { ownValue } from '../../../engine/kernel/own-value';
import { isViewName, type ViewName, viewNames } from '../../../engine/story/view-facts';
import type { Findable } from './findable';
import type { Reader } from './library';
import cues from './synonyms/cues.json' with { type: 'json' };
import english from './synonyms/en.json' with { type: 'json' };
import chinese from './synonyms/zh-CN.json' with { type: 'json' };

export type ActionName = ViewName | keyof typeof english.actions;

/** What the page can do with any run. A view needs no synonyms to be among them. */
export const actionNames = [...new Set([...Object.keys(english.actions), ...viewNames])] as readonly ActionName[];

/** The id of an action's text. */
export const actionTextOf = (name: ActionName): string =>
  isViewName(name) ? `story.view.${name}.search` : `find.action.${name}`;

/** What the page calls these. The search would skip the main word, or take it for a subject. */
const captions: Readonly<Record<string, readonly string[]>> = {
  build: ['Edit the start', '编辑初始状态'],
  startOver: ['Start over', 'Reset', '重来', '重置', '重新开始', '从头开始'],
  algorithm: ['Algorithm', 'Algorithm view', '算法', '算法视图'],
};

export const commandFindables = (reader: Reader): readonly Findable[] =>
  actionNames.map((name) => actionFindable(name, reader));

function actionFindable(name: ActionName, { t }: Reader): Findable {
  const what = t(actionTextOf(name));
  return {
    kind: 'command',
    id: name,
    title: what,
    answer: '',
    texts: { terms: [english, chinese].map(({ actions }) => ownValue(actions, name) ?? what) },
    names: [what, ...(ownValue(captions, name) ?? [])],
    cues: ownValue(cues, name),
  };
}
