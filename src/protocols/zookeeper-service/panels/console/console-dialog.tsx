import {
  type FormEvent,
  type JSX,
  type KeyboardEvent,
  type SyntheticEvent,
  useEffect,
  useReducer,
  useRef,
  useState,
} from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { nameIn } from '../../../../engine/kernel/world';
import { usePresenting } from '../../../../state/page/talk/presenting';
import { useOpenDialog } from '../../../../state/page/use-page';
import { usePlayer } from '../../../../state/player/use-player';
import { Button, Check, Input, Select, verbatim } from '../../../../ui/controls';
import { useMeasures } from '../../../../ui/layout/measures';
import { type Recall, recalled } from '../../../../ui/panels/recall';
import { clipped } from '../../explain/overview';
import { type Console, useConsole } from './use-console';
import { pasteLimits, usePaste } from './use-paste';
import { usePlace } from './use-place';
import './console.css';

/** zkCli below or next to the stage. It is not modal, so the run goes on, and the user can cause faults on the stage. */
export function ConsoleDialog(): JSX.Element {
  const t = useWords();
  const openDialog = useOpenDialog();
  const terminal = useConsole();
  const { users, user, trace, choose } = terminal;
  const [isSlow, setSlow] = useState(false);
  const isWorkbench = usePlayer((state) => state.isWorkbench);
  // Until the user chooses, the console grows with the first long answer.
  const [chosen, setTall] = useState<boolean | null>(null);
  const [hasOverflowed, overflow] = useReducer(() => true, false);
  const { kind } = useMeasures(usePresenting((now) => now.isOn));
  const isTall = chosen ?? (hasOverflowed && kind !== 'projector');
  const isFixed = kind === 'phone' || (isWorkbench && kind !== 'projector');
  const place = kind === 'phone' ? 'below' : isFixed ? 'over' : isTall ? 'beside' : 'band';
  const dialog = usePlace(place);
  return (
    <dialog
      ref={dialog}
      open
      className="console"
      data-edges={kind === 'projector' ? kind : 'laptop'}
      data-testid="dialog-console"
      aria-labelledby="console-title"
    >
      <div className="console-head field-row">
        <h2 id="console-title">zkCli</h2>
        <Select
          aria-label={t('zookeeper.service.panel.console.client')}
          {...{ value: user, values: users, choose }}
          say={(id) => nameIn(trace, id)}
        />
        <Check checked={isSlow} onChange={({ target }) => setSlow(target.checked)}>
          {t('zookeeper.service.panel.console.slow')}
        </Check>
        {!isFixed && (
          <Check checked={isTall} onChange={({ target }) => setTall(target.checked)}>
            {t('zookeeper.service.panel.console.tall')}
          </Check>
        )}
        <Button kind="quiet" onClick={() => openDialog(null)} aria-label={t('app.close')}>
          ✕
        </Button>
      </div>
      <Output key={place} {...terminal} overflow={overflow} />
      <Prompt {...terminal} enter={(line) => terminal.enter(line, isSlow)} />
    </dialog>
  );
}

/** A run can have thousands of commands, and a znode a megabyte of data. */
const [mostPrinted, longestText] = [300, 20_000];
const margin = 16;

function Output({ printed, aside, trace, user, overflow }: Console & { overflow(): void }): JSX.Element {
  const t = useWords();
  const scroller = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only new output scrolls, so that the user can read old output
  useEffect(() => {
    const [box, newest] = [scroller.current, scroller.current?.lastElementChild];
    if (!box || !newest) return;
    const excess = Math.max(0, newest.scrollHeight + margin - box.clientHeight);
    // The stage shrinks for a tall console, so that is only worth it for a much longer answer.
    if (excess > 2 * box.clientHeight) overflow();
    // A long answer shows its beginning.
    box.scrollTo(0, box.scrollHeight - box.clientHeight - excess);
  }, [printed.length, aside]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: users must be able to scroll with keys
    <div className="console-output" role="log" aria-labelledby="console-title" tabIndex={0} ref={scroller}>
      <p>{t('zookeeper.service.panel.console.welcome')}</p>
      {printed
        .map((each, position) => ({ ...each, position }))
        .slice(-mostPrinted)
        .map(({ position, process, prompt, text, isError }) => (
          <div key={position} className={process === user ? '' : 'is-other'}>
            {process === user ? null : <b>{nameIn(trace, process)}</b>}
            <pre className={isError ? 'is-error' : ''}>
              {prompt === null ? null : <span>{prompt}</span>}
              {prompt === null ? clipped(text, longestText).replace(/^\n/, '') : <kbd>{text}</kbd>}
            </pre>
          </div>
        ))}
      {aside === null ? null : <pre className={aside.isError ? 'is-error' : ''}>{aside.text}</pre>}
    </div>
  );
}

const newLine: Recall = { back: 0, draft: '' };

interface PromptProps extends Pick<Console, 'prompt' | 'history' | 'complete' | 'enterPasted' | 'refuse'> {
  enter(line: string): boolean;
}

function Prompt({ prompt, history, enter, enterPasted, refuse, complete }: PromptProps): JSX.Element {
  const t = useWords();
  const openDialog = useOpenDialog();
  const input = useRef<HTMLInputElement>(null);
  const [text, setText] = useState('');
  const [recall, setRecall] = useState(newLine);
  useEffect(() => {
    const opener = document.activeElement;
    input.current?.focus();
    return () => (opener instanceof HTMLElement ? opener.focus() : undefined);
  }, []);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // A wrong line stays, so that the user can mend it. What they type replaces it.
    if (!enter(text)) return input.current?.select();
    setText('');
    setRecall(newLine);
  };
  const paste = usePaste({ enterPasted, refuse });
  // A field of one line would join the lines.
  const takeLines = (event: SyntheticEvent<HTMLInputElement>, added: string): void => {
    if (!/[\r\n]/.test(added) || added.trim() === '') return;
    event.preventDefault();
    const { selectionStart, selectionEnd } = event.currentTarget;
    if (!paste(text.slice(0, selectionStart ?? 0) + added + text.slice(selectionEnd ?? 0))) return;
    setText('');
    setRecall(newLine);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // In an empty line, Tab leaves the field.
    if (event.key === 'Tab' && !event.shiftKey && text !== '') setText(complete(text));
    // Elsewhere on the page, Escape only leaves a field.
    else if (event.key === 'Escape') openDialog(null);
    else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      const next = recalled(recall, text, history, event.key === 'ArrowUp' ? 1 : -1);
      setText(next.line);
      setRecall(next.recall);
    } else return;
    event.preventDefault();
  };
  return (
    <form onSubmit={submit}>
      <span data-testid="console-prompt">{prompt}</span>
      <Input
        ref={input}
        aria-label={t('zookeeper.service.panel.console.command')}
        enterKeyHint="send"
        {...verbatim}
        value={text}
        onChange={({ target }) => setText(target.value)}
        onKeyDown={onKeyDown}
        onPaste={(event) => takeLines(event, event.clipboardData.getData('text/plain'))}
        // The keyboard of a phone pastes without that event.
        onBeforeInput={(event) => takeLines(event, event.data)}
        data-limit={pasteLimits.characters}
        onInvalid={(event) => {
          event.preventDefault();
          refuse(event.currentTarget.validationMessage);
        }}
      />
    </form>
  );
}
