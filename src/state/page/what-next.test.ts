import { describe, expect, it } from 'vitest';
import { isWhatIf } from '../../engine/contract/story';
import { createTranslator } from '../../engine/i18n/translator';
import type { StepIndex } from '../../engine/kernel/ids';
import { runLimits } from '../../engine/kernel/limits';
import type { PlayerState } from '../player/contract';
import { playerOf } from '../player/player-fixture';
import { notedIn } from './talk/speaker-notes';
import { nextQuestion } from './what-next';

const commandsAt = (state: PlayerState): readonly string[] => {
  const next = nextQuestion(state);
  return next !== null && isWhatIf(next) ? next.commands : [];
};

describe('the question at the end of a run', () => {
  it('leads from fault to fault, until no server can lead, and then to the repair', () => {
    const player = playerOf('---\nservers: 5\n---\nrun settled\n');
    player.getState().setManner({ isWorkbench: false });
    const asked: string[] = [];
    for (let i = 0; i < 5; i++) {
      player.getState().toEnd();
      const [command = ''] = commandsAt(player.getState());
      asked.push(command);
      expect(player.getState().command(command)).toBe(true);
    }
    expect(asked).toEqual(['crash S5', 'crash S4', 'crash S3', 'start S3', 'crash S3']);
  });

  it('repairs the network first', () => {
    const player = playerOf('---\nservers: 3\n---\nrun settled\ncut S1 S2\nrun 1s\n');
    player.getState().toEnd();
    expect(commandsAt(player.getState())).toEqual(['heal']);
  });

  it('is the same object each time, because a component selects it', () => {
    const player = playerOf('---\nservers: 3\n---\nrun settled\n');
    player.getState().toEnd();
    expect(nextQuestion(player.getState())).toBe(nextQuestion({ ...player.getState() }));
  });

  it('does not act on a run with as many steps as possible, and the notes of the speaker agree', () => {
    const player = playerOf('---\nservers: 3\n---\nrun settled\n');
    player.getState().toEnd();
    const full = { ...player.getState(), step: (runLimits.steps - 1) as StepIndex };
    expect(nextQuestion(full)).toBeNull();
    expect(notedIn([full], createTranslator('en')).runs).toMatchObject([{ question: null }]);
  });
});
