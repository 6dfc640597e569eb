import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { usePage, usePair } from '../../state/page/use-page';
import { useAsked } from '../caption/asking';
import { useWayBack } from '../hooks/use-way-back';
import { useStoryMeasures } from '../layout/use-story';
import { useAddOns } from '../views/add-ons';
import { Header } from './header';
import { ResetButton } from './reset-button';
import { ClusterMenu, RunMenu } from './run-menu';
import { useHeaderRoom } from './use-header-room';
import { useRunTools } from './use-run-tools';

/** The header of Play. A projector has none, and a screen that covers the run has its own. */
export function RunHeader(): JSX.Element | null {
  const { kind } = useStoryMeasures();
  const isCovered = usePage(({ where }) => where.route.screen !== 'play');
  return kind === 'projector' || isCovered ? null : <PlayHeader />;
}

function PlayHeader(): JSX.Element {
  const back = useBackButton();
  const room = useHeaderRoom(back !== null);
  const { isPhone, isWide } = room;
  const isWorkbench = usePage((state) => state.isWorkbench);
  const isPair = usePair((pair) => pair !== null) && !isWorkbench;
  const tools = useRunTools({ isPhone, isPair });
  const Tools = useAddOns()?.Tools;
  const isAsked = useAsked() !== null;
  const isAboveHeadline = !isPhone && !isPair;
  const menus = (
    <>
      <RunMenu room={room} isPair={isPair} />
      {isWide && <ClusterMenu room={room} isPair={isPair} />}
    </>
  );
  // A question of the user takes this line.
  const line = !isAsked && (
    <div className="run-line">
      {menus}
      <ResetButton />
    </div>
  );
  return (
    <Header
      run={isAboveHeadline ? { line } : { inRow: menus }}
      link={back}
      tools={tools}
      menuButtons={isPhone && !isPair && Tools && <Tools />}
      hidesNotices={isWorkbench && !isPhone}
    />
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
