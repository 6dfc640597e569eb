import { type JSX, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn } from '../../../../engine/kernel/world';
import { currentTrace } from '../../../../engine/runs/selectors';
import { usePlayer } from '../../../../state/player/use-player';
import { Button, Select } from '../../../controls';
import { isConsoleWanted } from '../../../panels/terminal';
import { useAddOns } from '../../add-ons';
import { start } from './create-console';
import { Output } from './output';
import { Prompt } from './prompt';
import { useConsole, useScreen } from './use-console';
import './console.css';

/** zkCli. Until a run has a client, it is only a field, and has loaded none of the code behind it. */
export function ConsolePane({ isWide }: { readonly isWide: boolean }): JSX.Element {
  const t = useWords();
  const ports = useConsole();
  const { store } = ports;
  const screen = useScreen(store);
  const setup = usePlayer((state) => currentTrace(state).setup);
  // Below the tree, it is only its field until the user goes there.
  const [isOpen, setOpen] = useState(false);
  const Tools = useAddOns()?.Tools;
  const describe = (id: ProcessId): string => {
    const [name, server = null] = [nameIn({ setup }, id), screen?.users.get(id)];
    return server === null
      ? t('znodes.console.off', { name })
      : t('znodes.console.on', { name, server: nameIn({ setup }, server) });
  };
  const add = (): void => {
    isConsoleWanted.setState(true);
    void start(ports, true);
  };
  return (
    <section
      className="console"
      aria-label="zkCli"
      data-open={isOpen || undefined}
      onFocus={() => setOpen(true)}
      data-testid="console"
    >
      <div className="console-head">
        <strong>zkCli</strong>
        {screen && (
          <Select
            aria-label={t('znodes.console.client')}
            value={screen.user}
            values={[...screen.users.keys()]}
            say={describe}
            choose={(user) => store.setState({ user })}
          />
        )}
        <Button kind="quiet" data-testid="add-client" onClick={add}>
          {t('znodes.console.add')}
        </Button>
        {isWide && Tools && <Tools />}
        {!isWide && (
          <Button kind="quiet" aria-label={t('app.close')} onClick={() => setOpen(false)}>
            ×
          </Button>
        )}
      </div>
      <Output store={store} screen={screen} />
      <Prompt ports={ports} screen={screen} />
    </section>
  );
}
