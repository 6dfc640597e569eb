import { Component, type ComponentType, type JSX, type ReactNode, useEffect, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { usePageStore } from '../../state/page/use-page';
import { Button } from '../controls';
import { isNotFetched } from '../hooks/failed-downloads';
import { reloadIfServed } from './reload-page';
import './late.css';

interface Props {
  readonly children: ReactNode;
  readonly frame: ComponentType<{ readonly children: JSX.Element }> | undefined;
  /** Clears the failed downloads, so that the next attempt loads the part again. */
  readonly forget: () => void;
}

interface State {
  readonly error: unknown;
  readonly hasRetried: boolean;
}

/** Shows that a part did not load, with a button to try again. The rest of the page keeps working. */
export class LateBoundary extends Component<Props, State> {
  override state: State = { error: null, hasRetried: false };

  static getDerivedStateFromError(error: unknown): Pick<State, 'error'> {
    return { error };
  }

  override render(): ReactNode {
    const { children, frame: Frame } = this.props;
    const { error, hasRetried } = this.state;
    if (error === null) return children;
    // This is a bug and not a failed download, so do not hide it.
    if (!isNotFetched(error)) throw error;
    const missing = <Missing hasRetried={hasRetried} tryAgain={this.#tryAgain} />;
    return Frame === undefined ? missing : <Frame>{missing}</Frame>;
  }

  readonly #tryAgain = (): void => {
    this.props.forget();
    this.setState({ error: null, hasRetried: true });
  };
}

/**
 * If the second attempt fails too, only a new page can help: some browsers remember a failed module, the attempt can join a download
 * that was already failing, and a new version removes the old files.
 */
function Missing({ hasRetried, tryAgain }: { readonly hasRetried: boolean; tryAgain(): void }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const [isServed, setServed] = useState(true);
  useEffect(() => {
    if (hasRetried) void reloadIfServed(page).then(setServed);
  }, [hasRetried, page]);
  return (
    <div className="late-missing" role="alert" data-testid="late-missing">
      <p>{t(isServed ? 'app.late.missing' : 'app.late.offline')}</p>
      <Button onClick={tryAgain}>{t('app.late.again')}</Button>
    </div>
  );
}
