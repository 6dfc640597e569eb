import type { ViewName } from '../../../../engine/story/view-facts';
import type { PageStore } from '../../../../state/page/contract';
import { presenting } from '../../../../state/page/talk/presenting';
import { inEnglish } from '../../../../ui/keys/key-press';
import { textFields } from '../../../../ui/keys/text-fields';
import { useKeys } from '../../../../ui/keys/use-keys';
import { actionOf } from '../../../../ui/keys-sheet/action-of';
import { speedStep } from '../../../../ui/keys-sheet/keys';
import { isLessonAction, type LessonAction } from '../../../../ui/keys-sheet/lesson-actions';
import { useCourse } from '../use-course';
import type { Tool } from './lesson-bar';
import type { Press } from './presses';
import type { StopMove } from './stop-walk';

interface Controls {
  /** That of the run on the screen, if there is one. */
  readonly page: PageStore | undefined;
  readonly tools: readonly Tool[];
  /** Null if the slide has nothing open, so that Escape ends the talk. */
  readonly closeInnermost: (() => void) | null;
  press(press: Press): void;
  make(move: StopMove): void;
  toggleView(view: ViewName): void;
  toggleFull(): void;
}

/** Gives the keys of a run to a presented lesson. */
export function useLessonKeys(controls: Controls): void {
  const { main } = useCourse();
  useKeys('screen', (event) => {
    const focused = event.target instanceof Element ? event.target : null;
    if (main.getState().where.dialog !== null || focused?.closest(textFields)) return false;
    const { key, ctrlKey, metaKey, altKey } = inEnglish(event);
    const tool = ctrlKey || metaKey || altKey ? undefined : controls.tools.find((each) => each.key === key);
    const action = actionOf(event, focused);
    const use = tool?.use ?? (isLessonAction(action) ? handlerOf(action, controls, main) : null);
    use?.();
    return use !== null;
  });
}

/** Null for the keys that the page handles on every screen. */
function handlerOf(action: LessonAction, controls: Controls, main: PageStore): (() => void) | null {
  const page = controls.page?.getState();
  const run = page?.first.getState();
  switch (action) {
    case 'stepForward':
    case 'stepBack':
    case 'nextChapter':
    case 'previousChapter':
      return () => controls.press(action);
    case 'togglePlay':
    case 'toStart':
    case 'toEnd':
      return () => controls.make(action);
    case 'crash':
    case 'restart':
    case 'cutOff':
    case 'write':
    case 'byHand':
      return () => run?.actByKey(action);
    case 'undo':
    case 'redo':
      return () => run?.[action]();
    case 'slower':
      return () => run?.setSpeed(run.speed / speedStep);
    case 'faster':
      return () => run?.setSpeed(run.speed * speedStep);
    case 'partition':
      return () => page?.openDialog('partition');
    case 'keys':
      return () => main.getState().openDialog('keys');
    case 'present':
      return presenting.leave;
    case 'fillScreen':
      return controls.toggleFull;
    case 'escape':
      // The black screen and the verbs of a card lie above it.
      return presenting.get().isBlank || run?.selection ? null : controls.closeInnermost;
    case 'find':
      return null;
    default:
      return () => controls.toggleView(action);
  }
}
