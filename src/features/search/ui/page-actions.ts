import type { SheetName } from '../../../engine/contract/sheet-names';
import { isViewName, type ViewName } from '../../../engine/story/view-facts';
import { chooseSheet } from '../../../state/page/chosen-sheet';
import { chooseView } from '../../../state/page/chosen-view';
import type { PageStore } from '../../../state/page/contract';
import { currentState } from '../../../state/page/current-run';
import { playRoute } from '../../../state/page/route';
import { startOver } from '../../../state/page/start-over';
import { presenting } from '../../../state/page/talk/presenting';
import { offeredViews } from '../../../ui/band/views';
import { turnLanguage, turnTheme } from '../../../ui/hooks/preferences';
import { capsOf } from '../../../ui/keys-sheet/caps-of';
import { keyBindings } from '../../../ui/keys-sheet/keys';
import { requestAnswers } from '../../../ui/views/answers/request';
import { type ActionName, actionNames } from '../model/command-findables';

/** Something that the page can do with any run. */
export interface PageAction {
  readonly action: ActionName;
  /** The key that does the same. */
  readonly cap: string | undefined;
}

const caps: ReadonlyMap<string, string> = new Map(
  Object.entries(keyBindings).map(([key, action]) => [action, capsOf(key).join(' ')]),
);

const perform: Readonly<Record<Exclude<ActionName, ViewName | 'open' | 'own'>, (page: PageStore) => void>> = {
  present: () => presenting.begin(Date.now()),
  notes: () => presenting.begin(Date.now(), { withNotes: true }),
  study: (page) => page.getState().navigate({ screen: 'resume', last: 'screen' }),
  quiz: (page) => page.getState().navigate({ screen: 'quiz' }),
  share: (page) => page.getState().openDialog('share'),
  export: (page) => page.getState().openDialog('export'),
  build: (page) => page.getState().openDialog('builder'),
  byHand: (page) => currentState(page).actByKey('byHand'),
  answers: showAnswers,
  partition: (page) => page.getState().openDialog('partition'),
  beside: (page) => page.getState().openDialog('beside'),
  workbench: (page) => page.getState().setWorkbench(!page.getState().isWorkbench),
  keys: (page) => page.getState().openDialog('keys'),
  startOver,
  undo: (page) => currentState(page).undo(),
  redo: (page) => currentState(page).redo(),
  language: turnLanguage,
  theme: turnTheme,
};

const refuse = (page: PageStore): void => currentState(page).tell({ kind: 'error', id: 'find.notOffered', values: {} });

function showView(page: PageStore, view: ViewName): void {
  if (offeredViews(currentState(page).entry).includes(view)) chooseView(view, currentState(page).entry);
  else refuse(page);
}

function showAnswers(page: PageStore): void {
  if (currentState(page).entry.answers === undefined) refuse(page);
  else {
    chooseView('logs', currentState(page).entry);
    requestAnswers();
  }
}

/** Shows the run first, unless the action has a screen of its own. */
export function take(action: ViewName | keyof typeof perform, page: PageStore): void {
  if (action !== 'study' && action !== 'quiz') page.getState().navigate(playRoute);
  if (isViewName(action)) showView(page, action);
  else perform[action](page);
}

export function showSheet(page: PageStore, sheet: SheetName): void {
  take('inside', page);
  chooseSheet(sheet);
}

export const pageActions: readonly PageAction[] = actionNames.map((action) => ({ action, cap: caps.get(action) }));

const numbers = ['one|一', 'two|两', 'three|三', 'four|四', 'five|五', 'six|六', 'seven|七', 'eight|八', 'nine|九'];

/** The ways to ask for a cluster. The group is its size. */
const wishes = [
  /^(\w+|\p{Script=Han})(?:[\s-]+(?:servers?|nodes?)(?: cluster)?|\s*台(?:服务器)?)$/iu,
  /^(?:(?:build|create|start|an?|new) )*(?:[\w-]+ )?cluster (?:of|with) (\w+)(?: servers?| nodes?)?$/i,
  /^(?:新建|创建|搭建?)(?:一个)?\s*(\d+|\p{Script=Han})\s*台(?:服务器)?的?[\w\s-]*集群$/u,
];

/** The size of a cluster, if a query is only that, such as "seven servers", "new cluster of seven" or "7 台". */
export function clusterSize(query: string): number | null {
  const [word = ''] = wishes.flatMap((wish) => wish.exec(query.trim())?.[1] ?? []);
  return Number(word) || numbers.findIndex((names) => names.split('|').includes(word.toLowerCase())) + 1 || null;
}
