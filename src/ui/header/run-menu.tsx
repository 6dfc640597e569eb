import { Fragment, type JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { usePlayer } from '../../state/player/use-player';
import { useProtocolName } from '../caption/protocol-name';
import type { ButtonKind } from '../controls';
import { useOpenTab } from '../hooks/run-library';
import { late } from '../late/late';
import { MenuButton } from './menu-button';
import { ProtocolTabs } from './protocol-tabs';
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
  const title = isPair ? t('story.runs.choose') : ownTitle || name;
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
      className="run-title has-arrow"
      title={title}
      data-testid="open-runs"
      menuName={t('story.runs.choose')}
      menu={menu}
    >
      <strong className="header-name" data-repeated={title.startsWith(name) || undefined}>
        <span>{isPhone && tab && name.length > longestPhoneName ? tab.name : name}</span>
      </strong>{' '}
      <span className="header-title">{title}</span>
    </MenuButton>
  );
}

export function ClusterMenu({ kind }: { readonly kind: ButtonKind }): JSX.Element {
  const name = useWords()('story.header.cluster');
  const menu = (close: () => void): JSX.Element => (
    <section className="header-menu cluster-menu">
      <ClusterFields close={close}>
        <Loading />
      </ClusterFields>
    </section>
  );
  return (
    <MenuButton kind={kind} className="header-cluster has-arrow" data-testid="open-cluster" menuName={name} menu={menu}>
      {name}
    </MenuButton>
  );
}

const Loading = (): JSX.Element => <p role="status">{useWords()('app.late.loading')}</p>;
