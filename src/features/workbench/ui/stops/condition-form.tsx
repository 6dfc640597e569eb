import { type JSX, type KeyboardEvent, useId, useMemo, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { CommandProblem } from '../../../../engine/runs/notice';
import { currentTrace, worldAtPlayhead } from '../../../../engine/runs/selectors';
import { useOpenDialog } from '../../../../state/page/use-page';
import { complete, completionsOfCondition } from '../../../../state/player/acts/completion';
import { problemWith } from '../../../../state/player/playback/breakpoints';
import { usePlayer, usePlayerStore, useThrottledPlayer } from '../../../../state/player/use-player';
import { Button, Input, verbatim } from '../../../../ui/controls';
import { ProblemText } from '../../../../ui/panels/problem-text';

interface ConditionFormProps {
  readonly text: string;
  readonly write: (text: string) => void;
}

/** The input for a condition. It suggests the next words, and checks the condition only when the user submits it. */
export function ConditionForm({ text, write }: ConditionFormProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const openDialog = useOpenDialog();
  const id = useId();
  const [found, setFound] = useState<CommandProblem | null>(null);
  // Show the problem until the user changes the text.
  const problem = found?.line === text.trim() ? found : null;
  const entry = usePlayer((state) => state.entry);
  const world = useThrottledPlayer(worldAtPlayhead);
  const completions = useMemo(() => completionsOfCondition(text, { entry, world }), [text, entry, world]);
  const runUntil = (condition: string): void => {
    openDialog(null);
    player.getState().command(`run until ${condition}`);
  };
  const breakAt = (condition: string): void => {
    if (player.getState().addBreakpoint(condition)) write('');
  };
  const use = (carryOut: (condition: string) => void): void => {
    const wrong = problemWith(text.trim(), entry, currentTrace(player.getState()));
    setFound(wrong);
    if (wrong === null) carryOut(text.trim());
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    use(event.shiftKey ? breakAt : runUntil);
  };
  return (
    <div>
      <div className="condition field-row">
        <label htmlFor={`${id}-line`}>{t('stops.condition')}</label>
        <Input
          id={`${id}-line`}
          // The dialog opens later, and gives the focus to the element with this attribute. React does not write it.
          ref={(input) => input?.setAttribute('autofocus', '')}
          data-testid="condition"
          list={`${id}-words`}
          aria-invalid={problem !== null}
          aria-describedby={`${id}-problem`}
          {...verbatim}
          placeholder={t('stops.placeholder', { name: world.setup.processes.at(-1)?.name ?? '' })}
          value={text}
          onChange={({ target }) => write(target.value)}
          onKeyDown={onKeyDown}
        />
        <datalist id={`${id}-words`}>
          {completions.map((completion) => (
            <option key={completion.word} value={complete(text, completion)} />
          ))}
        </datalist>
        <Button kind="primary" onClick={() => use(runUntil)}>
          {t('stops.run')}
        </Button>
        <Button onClick={() => use(breakAt)}>{t('stops.break')}</Button>
      </div>
      <div id={`${id}-problem`} role="alert" className="problem" data-testid="condition-problem">
        {problem === null ? null : <ProblemText problem={problem} />}
      </div>
    </div>
  );
}
