import { type ComponentType, type JSX, useState } from 'react';
import type { JoinRefusal } from '../../../engine/contract/joining';
import { useSpokenLanguages } from '../../../engine/i18n/use-spoken-languages';
import { useWords } from '../../../engine/i18n/use-words';
import { assert } from '../../../engine/kernel/assert';
import type { Sentence } from '../../../engine/kernel/sentence';
import type { Trace } from '../../../engine/kernel/trace';
import type { Setup } from '../../../engine/kernel/world';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { asRead } from '../../../engine/runs/front-matter-text';
import { currentTrace } from '../../../engine/runs/selectors';
import { currentState } from '../../../state/page/current-run';
import { openAndPlay } from '../../../state/page/open-and-play';
import { usePageStore } from '../../../state/page/use-page';
import { usePlayer } from '../../../state/player/use-player';
import { titlesOf } from '../../../ui/builder/titles-of';
import { Button } from '../../../ui/controls';
import { Dialog } from '../../../ui/controls/dialog';
import { form } from '../explain/dialect/form';
import { readSetup } from '../explain/dialect/setup-reader';
import { writeSetup } from '../explain/dialect/setup-writer';
import { shell } from '../explain/shell';
import { service } from '../model/protocol';
import type { Service } from '../model/state';

/** The player does not know the types of the protocol. Null for a run of another one. */
export const serviceTrace = (trace: AnyTrace): Trace<Service> | null =>
  trace.protocol.id === service.id ? (trace as unknown as Trace<Service>) : null;

/** The cluster for a user who has none. */
export function usualSetup(): Setup<Service> {
  const read = readSetup(shell.fields);
  assert(read.ok, 'the shell has a valid setup');
  return read.value;
}

/** Replaces the current run with a new cluster. Undo restores the old one. */
export function useStart(): (setup: Setup<Service>, lines?: readonly string[]) => void {
  const t = useWords();
  const spoken = useSpokenLanguages();
  const page = usePageStore();
  return (setup, lines = []) => {
    const { voters, observers, clients } = setup.config;
    const servers = String(voters.length + observers.length);
    const title = titlesOf(form.title({ servers, clients: String(clients.length) }), t, spoken);
    const fields = asRead({ title, protocol: service.id, ...writeSetup(setup) });
    openAndPlay(page, { id: 'cluster', parts: { fields, firstLine: 1, lines } });
  };
}

interface OfferProps {
  readonly reason: Sentence;
  readonly onStarted?: () => void;
}

/** Says why no client can join the current run, and offers a new cluster that has clients. */
export function NewClusterOffer({ reason, onStarted }: OfferProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const start = useStart();
  const begin = (): void => {
    start(usualSetup(), ['run settled']);
    currentState(page).seekStep(currentState(page).scriptEnd);
    onStarted?.();
  };
  return (
    <>
      <p role="alert">{t(reason)}</p>
      <Button kind="primary" onClick={begin}>
        {t('zookeeper.service.panel.startCluster')}
      </Button>
    </>
  );
}

/** The search finds a dialog during any run. If that run has no clients, the dialog offers to add one, and then opens the console. */
export const needingClients = (name: string, Tool: ComponentType) =>
  function WithClients(): JSX.Element {
    const t = useWords();
    const page = usePageStore();
    const [refusal, setRefusal] = useState<JoinRefusal | null>(null);
    const [isAdding, setAdding] = useState(false);
    const canJoin = usePlayer(({ entry }) => entry.clients !== undefined);
    const hasClients = usePlayer((state) => Boolean(serviceTrace(currentTrace(state))?.setup.config.clients.length));
    if (hasClients && !isAdding) return <Tool />;
    const goOn = (): void => page.getState().openDialog('overview-console');
    const add = async (): Promise<void> => {
      setAdding(true);
      const added = await currentState(page).addClient();
      setAdding(false);
      if (!added.ok) return setRefusal(added);
      goOn();
    };
    const reason = refusal?.reason ?? { id: 'refused.noClients', values: {} };
    return (
      <Dialog id="no-clients" title={t(`zookeeper.service.panel.${name}`)}>
        {!canJoin || refusal?.offersCluster ? (
          <NewClusterOffer reason={reason} onStarted={goOn} />
        ) : (
          <>
            <p role="status">{t(reason)}</p>
            <Button kind="primary" disabled={isAdding} onClick={add}>
              {t('zookeeper.service.join.add')}
            </Button>
          </>
        )}
      </Dialog>
    );
  };

/** The same for a dialog that needs only ZooKeeper's servers. */
export function needingZooKeeper(name: string, Tool: ComponentType): () => JSX.Element {
  const Offer = needingClients(name, Tool);
  return function WithZooKeeper(): JSX.Element {
    const protocol = usePlayer((state) => currentTrace(state).protocol.id);
    return protocol === service.id || protocol === 'zookeeper' ? <Tool /> : <Offer />;
  };
}
