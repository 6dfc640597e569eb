import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { startOver } from '../../state/page/start-over';
import { presenting } from '../../state/page/talk/presenting';
import { useOpenDialog, usePage, usePageStore, usePair } from '../../state/page/use-page';
import { usePlayer } from '../../state/player/use-player';
import { useAsked } from '../caption/asking';
import { usePresentChapter } from '../caption/chapters';
import { ProtocolName, useProtocolName, useRunHeading } from '../caption/protocol-name';
import { useWayBack } from '../hooks/use-way-back';
import { useStoryMeasures, useToldRun } from '../layout/use-story';
import { useAddOns } from '../views/add-ons';
import { Header } from './header';
import { ProtocolTabs } from './protocol-tabs';
import { useOpenTab } from './run-library';
import { RunLinks } from './run-links';
import { RunMenu } from './run-menu';
import { SizeButtons } from './size-buttons';
import { type HeaderTool, ToolButtons } from './tools';
import { useIsNarrow } from './use-is-narrow';
import { usePhoneTools } from './use-phone-tools';

/** The header of Play. A projector has none, and a screen that covers the run has its own. */
export function RunHeader(): JSX.Element | null {
  const { kind } = useStoryMeasures();
  const isCovered = usePage(({ where }) => where.route.screen !== 'play');
  if (kind === 'projector' || isCovered) return null;
  return kind === 'phone' ? <PhoneHeader /> : <WideHeader />;
}

function WideHeader(): JSX.Element {
  const t = useWords();
  const [restart, edit, ...tools] = useRunTools();
  const back = useBackButton();
  const isWorkbench = usePage((state) => state.isWorkbench);
  // Each of two runs has its own title.
  const isPair = usePair((pair) => pair !== null) && !isWorkbench;
  // The user's question stands in this row.
  const isAsking = useAsked() !== null && !isPair && !isWorkbench;
  // The links to the checker stand in the row that has room.
  const isNarrow = useIsNarrow();
  const links = (
    <>
      {back}
      {!isNarrow && <RunLinks />}
    </>
  );
  return (
    <Header tools={tools} link={links} hidesNotices={isWorkbench} isAboveRun>
      <div className="header-run" hidden={isAsking}>
        <ProtocolTabs className="tabs protocol-tabs" />
        {isPair ? <RunMenu title={t('story.runs.choose')}>{t('story.runs.choose')}</RunMenu> : <Title />}
        {isNarrow && <RunLinks />}
        <SizeButtons />
        <ToolButtons tools={[restart, edit]} />
      </div>
    </Header>
  );
}

function Title(): JSX.Element {
  const { name, variant, title } = useRunHeading();
  const tab = useOpenTab();
  const isOnTab = usePlayer(({ entry }) => entry.protocol.id === tab?.protocols[0]);
  // The end can be cut, so the variant comes before the title.
  return (
    <RunMenu title={title || name}>
      <span className="header-title">
        {title && <strong className={isOnTab ? 'is-on-tab' : undefined}>{name} </strong>}
        {variant && <small>{variant} · </small>}
        <span>{title || name}</span>
      </span>
    </RunMenu>
  );
}

function PhoneHeader(): JSX.Element {
  const t = useWords();
  const back = useBackButton();
  const title = usePlayer((state) => state.title);
  const { name } = useProtocolName();
  const menu = (
    <RunMenu title={t('story.runs.choose')}>
      <strong className="header-name">
        <ProtocolName />
      </strong>
    </RunMenu>
  );
  const chapter = useToldRun().chapters[usePresentChapter()]?.title;
  const [restart, edit, ...others] = useRunTools();
  const own = usePhoneTools();
  const isSingle = usePage(({ where, isWorkbench }) => where.pair === null || isWorkbench);
  const Tools = useAddOns()?.Tools;
  return (
    <Header
      tools={[restart, edit, ...(isSingle ? own : []), ...others]}
      phoneMenu={{ setting: <SizeButtons />, buttons: isSingle && Tools && <Tools /> }}
      phoneTitle={menu}
      isAboveRun
    >
      {back ?? <span className="header-title">{title === name ? '' : title}</span>}
      {chapter && <span className="header-chapter">{t(chapter)}</span>}
    </Header>
  );
}

function useBackButton(): JSX.Element | null {
  const t = useWords();
  const way = useWayBack();
  // After a reload, this text arrives later than the run.
  const label = way && t({ id: way.labelId, values: {}, defaultText: '' });
  return way && label ? (
    <button type="button" className="text-link" onClick={way.go}>
      {label}
    </button>
  ) : null;
}

function useRunTools(): readonly [restart: HeaderTool, edit: HeaderTool, ...others: HeaderTool[]] {
  const t = useWords();
  const page = usePageStore();
  const open = useOpenDialog();
  const isEditing = usePage(({ editing }) => editing !== null);
  const isWorkbench = usePage((state) => state.isWorkbench);
  const setWorkbench = usePage((state) => state.setWorkbench);
  const add: HeaderTool = {
    id: 'add-to-lecture',
    label: t('story.addToLecture'),
    kind: 'plain',
    act: () => open('lecture'),
  };
  return [
    { id: 'start-over', label: t('story.startOver'), act: () => startOver(page) },
    { id: 'edit-start', label: t('story.editStart'), act: () => open('builder') },
    ...(isEditing ? [add] : []),
    {
      id: 'open-export',
      label: t('story.export'),
      attributes: { 'aria-keyshortcuts': 'e' },
      act: () => open('export'),
    },
    { id: 'open-share', label: t('story.share'), act: () => open('share') },
    { id: 'present', label: t('story.present'), act: () => presenting.begin(Date.now()) },
    {
      id: 'workbench',
      label: t('story.workbench'),
      attributes: { role: 'switch', 'aria-checked': isWorkbench },
      act: () => setWorkbench(!isWorkbench),
    },
  ];
}
