import { type JSX, useEffect } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { Sentence } from '../../engine/kernel/sentence';
import type { CommandProblem, Notice } from '../../engine/runs/notice';
import { currentTrace } from '../../engine/runs/selectors';
import { currentState } from '../../state/page/current-run';
import { usePageStore } from '../../state/page/use-page';
import type { Player, PlayerState } from '../../state/player/contract';
import { manySteps, manyStepsWarning } from '../../state/player/run/advance';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import './notice-line.css';
import { reloadIfServed } from '../late/reload-page';

/** While this is true, the notice takes the place of a title, so that it covers nothing. */
export const useIsNoticed = (): boolean => usePlayer(isNoticed);
export const isNoticed = (state: PlayerState): boolean => presentNotice(state) !== null;

export const closeNotice = (state: Player): void =>
  presentNotice(state) === state.warning ? state.warn(null) : state.dismissNotice();

/** A refused act, a mistake in a command or a warning, and what to do about it. */
export function NoticeLine(): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const shown = usePlayer(presentNotice);
  // For example, a link that leads to a changed scenario. The user can still open that.
  const scenario = shown !== null && 'values' in shown ? shown.values.scenario : undefined;
  const isError = shown !== null && !('kind' in shown && shown.kind === 'info');
  useEffect(() => {
    if (!isConfirmation(shown)) return;
    const timer = setTimeout(() => player.getState().dismissNotice(), readingMs);
    return () => clearTimeout(timer);
  }, [player, shown]);
  return (
    <div className="story-notice" role={isError ? 'alert' : 'status'} data-testid="notice">
      <div className={isError ? 'is-error' : undefined}>
        {shown === null ? null : 'found' in shown ? (
          <Expectation
            id="story.problem"
            values={{
              ...{ line: shown.line, found: shown.found },
              at: { '': 'end', [shown.line]: 'all' }[shown.found] ?? 'part',
            }}
            expected={shown.expected}
          />
        ) : 'expected' in shown && shown.expected ? (
          <Expectation {...shown} expected={shown.expected} />
        ) : (
          // The texts of dialogs and files load after the stage. Until then, the line is empty.
          t({ ...shown, defaultText: '' })
        )}{' '}
        {scenario === undefined ? null : (
          <button type="button" className="text-link" onClick={() => player.getState().command(`open ${scenario}`)}>
            {t('sharing.open')}
          </button>
        )}
        {shown !== null && 'offersReload' in shown && shown.offersReload ? <ReloadButton notice={shown} /> : null}
      </div>
      <button type="button" aria-label={t('app.close')} onClick={() => closeNotice(player.getState())}>
        ✕
      </button>
    </div>
  );
}

function ReloadButton({ notice }: { readonly notice: Notice }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const reload = async (): Promise<void> => {
    if (!(await reloadIfServed(page))) currentState(page).tell({ ...notice, id: 'app.late.offline' });
  };
  return (
    <button type="button" className="text-link" onClick={reload}>
      {t('app.error.reload')}
    </button>
  );
}

function Expectation({ id, values, expected }: Sentence & { readonly expected: Sentence }): JSX.Element {
  const t = useWords();
  return <>{t(id, { ...values, expected: t(expected) })}</>;
}

/** It repeats what an act has visibly done. Other notices say something new, and must not limit the time to read them (WCAG 2.2.1). */
const isConfirmation = (shown: Shown | null): boolean =>
  shown !== null && 'about' in shown && (shown.about === 'confirmation' || shown.about === 'leftScenario');

/** A confirmation covers a part of the page only until it has been read. */
const readingMs = 6000;

/**
 * The most urgent message. A warning hides good news, but not what is wrong with the last command. The stage shows what the
 * user has done. Other good news disappears after some steps, and errors stay.
 */
function presentNotice(state: PlayerState): Shown | null {
  const { problem, notice, noticeStep, step } = state;
  if (problem !== null || notice?.kind === 'error') return problem ?? notice;
  const isOld = Math.abs(step - noticeStep) > stepsToRead;
  return presentWarning(state) ?? (notice?.about === 'command' || isOld ? null : notice);
}
type Shown = CommandProblem | Notice | Sentence;
const stepsToRead = 15;

/** A warning about storage is true of every run. One about length is false in a shorter run or branch, and after Undo. */
const presentWarning = (state: PlayerState): Sentence | null =>
  state.warning === manyStepsWarning && currentTrace(state).steps.length < manySteps ? null : state.warning;
