import { type JSX, memo, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../../engine/i18n/use-words';
import { nameIn } from '../../../../engine/kernel/world';
import { currentTrace } from '../../../../engine/runs/selectors';
import { usePlayer } from '../../../../state/player/use-player';
import { useRoom } from '../../../layout/use-room';
import type { TerminalScreen } from '../../../panels/terminal';
import { type ConsoleStore, hasClients } from './create-console';

interface OutputProps {
  readonly store: ConsoleStore;
  readonly screen: TerminalScreen | null;
}

/** A run can have thousands of commands, and a znode a megabyte of data. */
const [mostPrinted, longestText] = [300, 20_000];

export const Output = memo(function Output({ store, screen }: OutputProps): JSX.Element {
  const t = useWords();
  const scroller = useRef<HTMLDivElement>(null);
  const room = useRoom(scroller);
  const setup = usePlayer((state) => currentTrace(state).setup);
  const isFirst = !usePlayer(hasClients);
  const aside = useStore(store, (state) => state.aside);
  const refusal = useStore(store, (state) => state.refusal);
  const isStarting = useStore(store, (state) => state.isStarting);
  const Offer = useStore(store, ({ terminal }) => terminal?.Offer);
  const printed = screen?.printed ?? [];
  const endsWithEvent = aside === null && printed.at(-1)?.isEvent;
  // biome-ignore lint/correctness/useExhaustiveDependencies: only new output or a new size scrolls, so that the user can read old output
  useEffect(() => {
    const [box, newest] = [scroller.current, scroller.current?.lastElementChild];
    // A long answer shows its beginning. An event has its news at the end.
    if (box && newest instanceof HTMLElement) box.scrollTo(0, endsWithEvent ? box.scrollHeight : newest.offsetTop);
  }, [printed.length, aside, refusal, isStarting, room]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: users must be able to scroll with keys
    <div className="console-output" role="log" aria-label="zkCli" tabIndex={0} ref={scroller}>
      <p>{t(isFirst ? 'znodes.console.first' : 'znodes.console.welcome')}</p>
      {[...printed.entries()].slice(-mostPrinted).map(([position, { process, prompt, text, isError, isEvent }]) => (
        <div key={position} className={process === screen?.user ? '' : 'is-other'}>
          {process === screen?.user ? null : <b>{nameIn({ setup }, process)}</b>}
          <pre className={isError ? 'is-error' : ''}>
            {prompt !== null && <PromptSign prompt={prompt} />}
            {prompt === null ? clipped(isEvent ? text.trim().replace('\n\n', ' ') : text) : <kbd>{clipped(text)}</kbd>}
          </pre>
        </div>
      ))}
      {isStarting && <p>{t('znodes.console.loading')}</p>}
      {aside && <pre className={aside.isError ? 'is-error' : ''}>{aside.text}</pre>}
      {refusal && Offer && (
        <div>
          <Offer reason={refusal} />
        </div>
      )}
    </div>
  );
});

const clipped = (text: string): string => (text.length > longestText ? `${text.slice(0, longestText)}…` : text);

/** The whole prompt of zkCli would fill most of a line. */
const PromptSign = ({ prompt }: { readonly prompt: string }): JSX.Element =>
  prompt.trim().length > 1 ? <span title={prompt}>{'> '}</span> : <span>{prompt}</span>;
