import { isViewName, type ViewName, viewFacts, viewNames } from '../../engine/story/view-facts';

/**
 * The keys that follow those of the views in the help, and their actions. A key is a value of `KeyboardEvent.key`. It starts with `Shift+`
 * if the key without Shift does something else. Each action needs a text `keys.<action>`.
 */
const bindings = {
  f: 'fillScreen',
  ' ': 'togglePlay',
  ArrowLeft: 'stepBack',
  ArrowRight: 'stepForward',
  'Shift+ArrowLeft': 'previousChapter',
  'Shift+ArrowRight': 'nextChapter',
  Home: 'toStart',
  End: 'toEnd',
  '[': 'slower',
  ']': 'faster',
  k: 'crash',
  r: 'restart',
  p: 'partition',
  x: 'cutOff',
  w: 'write',
  h: 'byHand',
  '/': 'find',
  d: 'workbench',
  ':': 'command',
  b: 'branches',
  ',': 'previousBranch',
  '.': 'nextBranch',
  z: 'undo',
  a: 'redo',
  m: 'breakpoint',
  t: 'stops',
  y: 'why',
  g: 'logsOrTime',
  v: 'beside',
  o: 'otherRun',
  e: 'export',
  s: 'present',
  '?': 'keys',
  Escape: 'escape',
} as const;
export type KeyAction = ViewName | (typeof bindings)[keyof typeof bindings];
export const keyBindings: Readonly<Record<string, KeyAction>> = {
  ...Object.fromEntries(viewNames.map((name) => [viewFacts[name].key, name])),
  ...bindings,
};

/** The id of an action's text in the help. */
export const helpTextOf = (action: KeyAction): string =>
  isViewName(action) ? `story.view.${action}.key` : `keys.${action}`;

/** The factor of `slower` and `faster`. */
export const speedStep = 2;
