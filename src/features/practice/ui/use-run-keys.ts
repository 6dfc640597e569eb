import type { Player } from '../../../state/player/contract';
import { usePlayerStore } from '../../../state/player/use-player';
import { useDeselect } from '../../../ui/hooks/use-deselect';
import { inEnglish } from '../../../ui/keys/key-press';
import { useKeys } from '../../../ui/keys/use-keys';
import { type KeyAction, keyBindings } from '../../../ui/keys-sheet/keys';

/** The keys of the page that also work here. A sealed player ignores the acts. */
const actions: Readonly<Partial<Record<KeyAction, (state: Player) => void>>> = {
  togglePlay: (state) => state.togglePlay(),
  stepBack: (state) => state.previousScene(),
  stepForward: (state) => state.nextScene(),
  toStart: (state) => state.toStart(),
  toEnd: (state) => state.toEnd(),
  crash: (state) => state.actByKey('crash'),
  restart: (state) => state.actByKey('restart'),
  cutOff: (state) => state.actByKey('cutOff'),
  write: (state) => state.actByKey('write'),
  undo: (state) => state.undo(),
};

/** The keys for the run of this part. A digit chooses the answer with that number. */
export function useRunKeys(choose: (place: number) => void = () => undefined): void {
  const player = usePlayerStore();
  useDeselect();
  useKeys('screen', (event) => {
    const { target } = event;
    const { key, altKey, ctrlKey, metaKey } = inEnglish(event);
    const isTyping =
      target instanceof Element && target.closest(key === ' ' ? 'input, summary' : 'input:not([type=checkbox])');
    if (altKey || ctrlKey || metaKey || isTyping) return false;
    const action = actions[keyBindings[key] ?? 'keys'];
    if (/^[1-9]$/.test(key)) choose(Number(key) - 1);
    else if (action) action(player.getState());
    else return false;
    return true;
  });
}
