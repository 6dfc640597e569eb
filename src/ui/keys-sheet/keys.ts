/**
 * All keys of the page and their actions, in the order of the help. A key is a value of `KeyboardEvent.key`. It starts with `Shift+`
 * if the key without Shift does something else. Each action needs a text `keys.<action>`.
 */
const bindings = {
  1: 'states',
  2: 'algorithm',
  3: 'logs',
  4: 'znodes',
  5: 'time',
  6: 'messages',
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
export type KeyAction = (typeof bindings)[keyof typeof bindings];
export const keyBindings: Readonly<Record<string, KeyAction>> = bindings;

/** The factor of `slower` and `faster`. */
export const speedStep = 2;
