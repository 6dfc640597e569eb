import { Component, type ErrorInfo, type JSX, type ReactNode } from 'react';
import { createTranslator } from '../engine/i18n/translator';
import { scenarioText } from '../engine/runs/scenario-text';
import { currentTrace } from '../engine/runs/selectors';
import type { PageStore } from '../state/page/contract';
import { currentState } from '../state/page/current-run';
import type { PlayerState } from '../state/player/contract';
import { Button } from '../ui/controls';

interface State {
  readonly error: Error | null;
  /** The run as a scenario. It comes a moment later. */
  readonly scenario: string;
}

/**
 * React supports error boundaries only as classes. This one repairs nothing. It shows what a developer needs to
 * reproduce the error.
 */
export class ErrorBoundary extends Component<{ readonly page: PageStore; readonly children: ReactNode }, State> {
  override state: State = { error: null, scenario: '' };

  static getDerivedStateFromError(error: unknown): Pick<State, 'error'> {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  override componentDidCatch(_error: Error, _info: ErrorInfo): void {
    currentState(this.props.page).pause();
    this.setState({ scenario: scenarioText(currentState(this.props.page)) });
  }

  override render(): ReactNode {
    const { error, scenario } = this.state;
    return error === null ? (
      this.props.children
    ) : (
      <Collapsed state={currentState(this.props.page)} error={error} scenario={scenario} />
    );
  }
}

interface CollapsedProps {
  readonly state: PlayerState;
  readonly error: Error;
  readonly scenario: string;
}

/** Replaces the page after an error. */
export function Collapsed({ state, error, scenario }: CollapsedProps): JSX.Element {
  const t = createTranslator(state.language);
  return (
    <main role="alert">
      <h1>{t('app.error.title')}</h1>
      <p>{t('app.error.explanation', { seed: currentTrace(state).setup.seed })}</p>
      <pre>{error.stack ?? error.message}</pre>
      <h2>{t('app.error.scenario')}</h2>
      <textarea readOnly rows={16} aria-label={t('app.error.scenario')} value={scenario} />
      <Button onClick={() => window.location.reload()}>{t('app.error.reload')}</Button>
    </main>
  );
}
