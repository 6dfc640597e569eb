import { type JSX, useEffect } from 'react';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { worldAtPlayhead } from '../../../../engine/runs/selectors';
import { usePageStore } from '../../../../state/page/use-page';
import { usePlayerStore } from '../../../../state/player/use-player';
import { chosenTab } from '../../../../ui/panels/panel';
import { tellerIn, withoutZeros } from '../../explain/overview';
import type { Service } from '../../model/state';
import { usePanelWords } from '../use-panel-words';
import { processorsOf, type Stay } from './processors';
import { Items, Note, type ServerProps } from './service-panel';

/** The request processors of a server, with the requests that are in them. */
export function ProcessorsPanel({ server, earlier, world }: ServerProps): JSX.Element {
  const say = usePanelWords();
  const chains = processorsOf(server, earlier);
  if (chains.length === 0) return <Note id="processors.none" />;
  const lineOf = ({ client, text, reason }: Stay): string =>
    say(`processors.${reason}`, {
      request: `${client === null ? '' : `${nameIn(world, client)}: `}${withoutZeros(text)}`,
    });
  return (
    <>
      {chains.map((chain, i) => (
        <section key={chain[0]?.processor}>
          {i > 0 ? <h3>{say('processors.log')}</h3> : null}
          <ol className="service-steps">
            {chain.map(({ processor, stays }) => (
              <li
                key={processor}
                className={
                  stays.some(({ reason }) => reason !== 'passed') ? 'is-now' : stays.length > 0 ? 'is-done' : ''
                }
              >
                <strong>{processor === 'Commit' ? 'CommitProcessor' : `${processor}RequestProcessor`}</strong>
                {stays.length === 0 ? (
                  <small>{say(`processor.${processor}`)}</small>
                ) : (
                  <Items lines={stays.map(lineOf)} />
                )}
              </li>
            ))}
          </ol>
        </section>
      ))}
    </>
  );
}

/** Opens the Workbench with the processors of the leader. */
export function OpenProcessors(): null {
  const player = usePlayerStore();
  const page = usePageStore();
  useEffect(() => {
    const { select, pause } = player.getState();
    const { setWorkbench, openDialog } = page.getState();
    const server = tellerIn(worldAtPlayhead(player.getState()) as unknown as World<Service>);
    pause();
    chosenTab.setState({ id: 'processors' });
    setWorkbench(true);
    if (server !== null) select({ type: 'process', id: server.self });
    openDialog(null);
  }, [player, page]);
  return null;
}
