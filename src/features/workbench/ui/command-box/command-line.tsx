import { type FormEvent, type JSX, type KeyboardEvent, useId, useMemo, useRef, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { worldAtPlayhead } from '../../../../engine/runs/selectors';
import {
  asksForHelp,
  type Completion,
  commandNow,
  complete,
  completionsOf,
} from '../../../../state/player/acts/completion';
import { usePlayer, usePlayerStore, useThrottledPlayer } from '../../../../state/player/use-player';
import { Button, verbatim } from '../../../../ui/controls';
import { type Recall, recalled } from '../../../../ui/panels/recall';
import { enterLine } from './enter-line';
import './command-line.css';

/** Tab completes a word. The up and down keys recall earlier lines. */
export function CommandLine(): JSX.Element {
  const t = useWords();
  const listId = useId();
  const [text, setText] = useState('');
  const [recall, setRecall] = useState<Recall>({ back: 0, draft: '' });
  const [isDismissed, setDismissed] = useState(false);
  const log = usePlayer((state) => state.commandLog);
  const player = usePlayerStore();
  const isWaiting = useRef(false);
  const entry = usePlayer((state) => state.entry);
  const world = useThrottledPlayer(worldAtPlayhead);
  const completions = useMemo(
    () => (text.trim() === '' || isDismissed ? [] : completionsOf(text, { entry, world })),
    [text, isDismissed, entry, world],
  );
  const write = (line: string): void => {
    // The colon opens this box. It is no part of a command if the box was open already.
    setText(line.replace(/^[:：]/, ''));
    setDismissed(false);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // The list of commands is already open.
    if (asksForHelp(text)) return setDismissed(false);
    if (isWaiting.current) return;
    const result = enterLine(player.getState(), text);
    if (typeof result === 'boolean') return finish(result);
    isWaiting.current = true;
    void result.then(finish).finally(() => {
      isWaiting.current = false;
    });
  };
  const finish = (isDone: boolean): void => {
    if (!isDone) return;
    // The user can have typed on during a download.
    setText((typed) => (typed === text ? '' : typed));
    setDismissed(false);
    setRecall({ back: 0, draft: '' });
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const [suggested] = completions;
    if (event.key === 'Tab' && !event.shiftKey && suggested !== undefined && !asksForHelp(text))
      write(complete(text, suggested));
    else if (event.key === 'ArrowUp') recallLine(1);
    else if (event.key === 'ArrowDown') recallLine(-1);
    else if (event.key === 'Escape' && completions.length > 0) setDismissed(true);
    else return;
    event.preventDefault();
  };
  const recallLine = (by: 1 | -1): void => {
    const lines = log.map((each) => each.text);
    const { line, recall: next } = recalled(recall, text, lines, by);
    write(line);
    setRecall(next);
  };
  return (
    <form className="command-form" onSubmit={submit}>
      <span aria-hidden="true">&gt;</span>
      <input
        id="command-line"
        data-testid="command-input"
        role="combobox"
        aria-label={t('command-box.label')}
        aria-autocomplete="list"
        aria-expanded={completions.length > 0}
        aria-controls={listId}
        {...verbatim}
        placeholder={t('command-box.hint', { example: commandNow(world) })}
        value={text}
        onChange={({ target }) => write(target.value)}
        onKeyDown={onKeyDown}
      />
      <Button kind="quiet" type="submit">
        {t('command-box.run')}
      </Button>
      <Suggestions id={listId} completions={completions} onChoose={(chosen) => write(complete(text, chosen))} />
    </form>
  );
}

interface SuggestionsProps {
  readonly id: string;
  readonly completions: readonly Completion[];
  readonly onChoose: (completion: Completion) => void;
}

function Suggestions({ id, completions, onChoose }: SuggestionsProps): JSX.Element {
  const t = useWords();
  return (
    <div
      id={id}
      role="listbox"
      tabIndex={0}
      aria-label={t('command-box.suggestions')}
      hidden={completions.length === 0}
    >
      {completions.map((completion, place) => (
        // Keep the focus in the input, where Tab takes the first suggestion.
        // biome-ignore lint/a11y/useKeyWithClickEvents: Tab in the input chooses
        <div
          key={completion.word}
          role="option"
          tabIndex={-1}
          aria-selected={place === 0}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => onChoose(completion)}
        >
          {completion.form ?? completion.word}
          {completion.help === undefined ? null : <small>{t(completion.help)}</small>}
        </div>
      ))}
    </div>
  );
}
