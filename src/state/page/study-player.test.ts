import { describe, expect, it } from 'vitest';
import { instant } from '../../engine/kernel/ids';
import { currentTrace } from '../../engine/runs/selectors';
import { endOf, lastStep } from '../../engine/runs/timeline';
import { entry, playerOf, stillClock } from '../player/player-fixture';
import { sealedPlayer } from './study-player';

describe('a sealed player', () => {
  it('never shows a step after the question, whatever the user does', () => {
    const trace = currentTrace(playerOf('run settled\ncrash leader').getState());
    const clock = stillClock();
    const player = sealedPlayer({ entry, trace, language: 'en', clock });
    const seen = new Set<number>();
    player.subscribe(() => seen.add(currentTrace(player.getState()).steps.length));
    const { seek, stepForward, nextScene, command, play, setSpeed } = player.getState();
    seek(instant(endOf(trace) + 5_000_000));
    for (const deed of [stepForward, nextScene, () => command('run settled'), () => setSpeed(16), play]) deed();
    for (let wallMs = 0; wallMs < 60_000; wallMs += 100) clock.frame(wallMs);
    expect([...seen]).toEqual([trace.steps.length]);
    expect(player.getState()).toMatchObject({ step: lastStep(trace), playhead: endOf(trace), isPlaying: false });
  });
});
