import type { JSX } from 'react';
import { createStore } from 'zustand/vanilla';
import { useWords } from '../../../engine/i18n/use-words';
import { sections } from '../../../state/page/routes';
import { presenting } from '../../../state/page/talk/presenting';
import { useNavigate, useOpenDialog, usePage, usePair } from '../../../state/page/use-page';
import { usePlayer } from '../../../state/player/use-player';
import { useAsked } from '../../caption/asking';
import { usePresentChapter } from '../../caption/chapters';
import { ProtocolName, useRunHeading } from '../../caption/protocol-name';
import type { RunHeading } from '../../caption/run-heading';
import { useStoryMeasures, useToldRun } from '../../use-story';
import { useWayBack } from '../../use-way-back';
import { Button } from '../button';
import { Header } from './header';
import { type HeaderTool, ToolButtons } from './tools';

/** The element in which a feature can offer something about the run. Null on a phone. */
export const runLinksSlot = createStore<HTMLElement | null>()(() => null);
const setSlot = (element: HTMLElement | null): void => runLinksSlot.setState(element, true);

/** The header of Play. A projector has none, and a screen that covers the run has its own. */
export function RunHeader(): JSX.Element | null {
  const { kind } = useStoryMeasures();
  const isCovered = usePage(({ where }) => where.route.screen !== 'play');
  if (kind === 'projector' || isCovered) return null;
  return kind === 'phone' ? <PhoneHeader /> : <WideHeader />;
}

function WideHeader(): JSX.Element {
  const [edit, ...tools] = useRunTools();
  const back = useBackButton();
  const heading = useRunHeading();
  const isWorkbench = usePage((state) => state.isWorkbench);
  // Each of two runs has its own title.
  const isPair = usePair((pair) => pair !== null) && !isWorkbench;
  // The user's question stands in this row.
  const isAsking = useAsked() !== null && !isPair && !isWorkbench;
  return (
    <Header tools={tools} link={back ?? <OtherProtocols />} hidesNotices={isWorkbench} isAboveRun>
      <div className="header-run" hidden={isAsking}>
        {!isPair && (
          <span className="header-title" title={heading.title || heading.name}>
            <Name heading={heading} /> <span>{heading.title}</span>
          </span>
        )}
        <ToolButtons tools={[edit]} />
        <div ref={setSlot} />
      </div>
    </Header>
  );
}

function PhoneHeader(): JSX.Element {
  const t = useWords();
  const back = useBackButton();
  const heading = useRunHeading();
  const chapter = useToldRun().chapters[usePresentChapter()]?.title;
  return (
    <Header tools={useRunTools()} phoneTitle={heading.title && <Name heading={heading} />} isAboveRun>
      {back ?? <span className="header-title">{heading.title || <ProtocolName heading={heading} />}</span>}
      {chapter && <span className="header-chapter">{t(chapter)}</span>}
    </Header>
  );
}

const Name = ({ heading }: { readonly heading: RunHeading }): JSX.Element => (
  <strong className="header-name">
    <ProtocolName heading={heading} />
  </strong>
);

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

/** Until the user has chosen or changed a run, this says what else there is. */
function OtherProtocols(): JSX.Element | null {
  const t = useWords();
  const navigate = useNavigate();
  const isFirst = usePlayer(
    ({ scenario, undoable }) => scenario.parts.fields.entrance === '1' && undoable.length === 0,
  );
  return isFirst ? (
    <Button
      kind="quiet"
      className="header-protocols"
      data-testid="open-protocols"
      onClick={() => navigate(sections.course)}
    >
      {t('story.protocols')} ›
    </Button>
  ) : null;
}

function useRunTools(): readonly [edit: HeaderTool, ...others: HeaderTool[]] {
  const t = useWords();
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
