import { Fragment, type JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { resizedId } from '../../engine/runs/resized-id';
import { usePlayer } from '../../state/player/use-player';
import { useProtocolName } from '../caption/protocol-name';
import { useOpenTab } from '../hooks/run-library';
import { late } from '../late/late';
import { MenuButton } from './menu-button';
import { ProtocolTabs } from './protocol-tabs';
import { useClusterName, useVariant } from './use-cluster-name';
import type { HeaderRoom } from './use-header-room';

const RunList = late(async () => (await import('./run-list')).RunList, Fragment);
const ClusterFields = late(async () => (await import('./cluster-fields')).ClusterFields, Fragment);

/** In characters. The name of the tab stands for a longer one. */
const longestPhoneName = 12;

interface RunMenuProps {
  readonly room: HeaderRoom;
  /** Each of two runs has its own title. */
  readonly isPair: boolean;
}

/** The title of the run, which opens the list of runs. */
export function RunMenu({ room: { hasTabs, isWide, isPhone }, isPair }: RunMenuProps): JSX.Element {
  const t = useWords();
  const { name } = useProtocolName();
  const tab = useOpenTab();
  const ownTitle = usePlayer((state) => state.title);
  const id = usePlayer(({ scenario }) => scenario.id);
  const cluster = useClusterName();
  // The title of such a run only repeats what Cluster says.
  const ofResized = isWide ? t('story.runs.resized') : cluster;
  const title = isPair ? t('story.runs.choose') : id === resizedId ? ofResized : ownTitle || name;
  // On a phone, the protocol and its variant stand for its first run.
  const variant = useVariant();
  const hasTitle = isWide || isPair || id !== tab?.healthyRun;
  const menu = (close: () => void): JSX.Element => (
    <section className="header-menu run-menu">
      {!hasTabs && <ProtocolTabs className="menu-row" onOpened={close} />}
      <RunList hasCluster={!isWide} close={close}>
        <Loading />
      </RunList>
    </section>
  );
  return (
    <MenuButton
      kind="quiet"
      className="run-title has-arrow"
      title={title}
      data-testid="open-runs"
      menuName={t('story.runs.choose')}
      menu={menu}
    >
      <strong className="header-name" data-repeated={title.startsWith(name) || undefined}>
        <span>{isPhone && tab && name.length > longestPhoneName ? tab.name : name}</span>
      </strong>{' '}
      {(hasTitle || variant) && (
        <span className="header-title" data-variant={!hasTitle || undefined}>
          {hasTitle ? title : variant}
        </span>
      )}
    </MenuButton>
  );
}

/** It is named after what the cluster has. A phone names the network on the stage, and two runs can have different clusters. */
export function ClusterMenu({ room: { isPhone }, isPair }: RunMenuProps): JSX.Element {
  const t = useWords();
  const name = t('story.header.cluster');
  const content = useClusterName(!isPhone);
  const menu = (close: () => void): JSX.Element => (
    <section className="header-menu cluster-menu">
      <ClusterFields close={close}>
        <Loading />
      </ClusterFields>
    </section>
  );
  return (
    <MenuButton
      kind="quiet"
      className="header-cluster has-arrow"
      title={name}
      data-testid="open-cluster"
      menuName={name}
      menu={menu}
    >
      <span>{isPair ? name : content}</span>
    </MenuButton>
  );
}

const Loading = (): JSX.Element => <p role="status">{useWords()('app.late.loading')}</p>;
