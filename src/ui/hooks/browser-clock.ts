import type { Clock } from '../../state/player/playback/playback';
import { idleFrames } from './idle-frames';
import { isCovered } from './is-covered';

/** The animation frames of the browser. There are none while the window is hidden. */
export const browserClock = (window: Window): Clock => ({
  ...idleFrames(window),
  isHidden: () => window.document.hidden,
  isCovered: () => isCovered(window.document),
  onVisibilityChange: (listener) => {
    window.document.addEventListener('visibilitychange', listener);
    return () => window.document.removeEventListener('visibilitychange', listener);
  },
});
