import type { PlayerState } from '../contract';

/** Whether time passes on the stage. */
export const isMoving = ({ isPlaying, life }: PlayerState): boolean => isPlaying || life?.isPaused === false;

/** Whether time passes, and `play` would go on from here after a pause. */
export const isResumable = (state: PlayerState): boolean => (state.isLive ? isMoving(state) : state.isPlaying);
