import { type JSX, memo, use, useMemo, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { instant } from '../../engine/kernel/ids';
import { nameIn } from '../../engine/kernel/world';
import { currentTrace, runUpTo } from '../../engine/runs/selectors';
import { mainButton } from '../../state/page/suggestion';
import { wiredServer } from '../../state/player/acts/wired-server';
import { headlineScene } from '../../state/player/story/played-run';
import { usePlayer, useThrottledPlayer } from '../../state/player/use-player';
import { ActButton } from '../actions/buttons/act-button';
import { LiveText } from '../controls/live-text';
import { useReducedMotion } from '../hooks/reduced-motion';
import { late } from '../late/late';
import type { ClientDesign } from '../layout/client-designs';
import { bottomOf } from '../layout/layout-of';
import { useLayout } from '../layout/use-layout';
import { useToldRun } from '../layout/use-story';
import { placesIn } from '../stage/places-in';
import { IsAsking } from '../stage/ring';
import { useRow } from '../stage/use-row';
import { ClientDrawing } from './client-drawing';
import { type ClientFacts, clientFacts, currentReceipts, describeReceipt, noteOf } from './client-facts';
import { ServerChooser } from './server-chooser';
import { WireTraffic } from './wire-traffic';
import './client.css';

const ReceiptList = late(async () => (await import('./receipt-list')).ReceiptList);
/** Most steps change nothing for the client. */
const Drawing = memo(ClientDrawing);

/** The client below the cards. It follows the views, so the heartbeats of an idle cluster cost it nothing. */
export function Client({ design }: { readonly design: ClientDesign }): JSX.Element {
  const t = useWords();
  const { width, boxes, stage, stageZoom, parts } = useLayout();
  const { telling } = useToldRun();
  const entry = usePlayer((state) => state.entry);
  const trace = usePlayer(currentTrace);
  const step = usePlayer((state) => state.step);
  const isAsking = use(IsAsking);
  const hasCards = parts.cards !== undefined;
  const next = usePlayer((state) => (parts.shortcuts ? wiredServer(state) : undefined));
  const hasChooser = parts.hasRead === true && design.write > 0;
  const isOutageTold = usePlayer((state) => parts.claim === true && headlineScene(state)?.claim.namesOutage === true);
  const past = useMemo(() => runUpTo(trace, step), [trace, step]);
  const key = useMemo(
    () => JSON.stringify(clientFacts(past, entry, telling, { isAsking, hasCards, next, isOutageTold })),
    [past, entry, telling, isAsking, hasCards, next, isOutageTold],
  );
  const facts = useMemo((): ClientFacts => JSON.parse(key), [key]);
  const { receipts, isInRow, outage } = facts;
  const { world } = past.head;
  const row = useRow(world, placesIn(world, entry.story, stage), telling.lanes, stage);
  const now = useThrottledPlayer(({ playhead }) => instant(outage?.state === 'running' ? Math.floor(playhead) : 0));
  const isCalm = useReducedMotion();
  const lines = receipts.map((each) => `${isInRow ? `${nameIn(world, each.target)} ` : ''}${describeReceipt(each, t)}`);
  const note = noteOf(facts, now, t);
  const told = [
    t('story.client'),
    ...(isInRow ? lines : currentReceipts(receipts).map((each) => describeReceipt(each, t))),
  ];
  // The calls of a recipe would drown the story.
  const isNews = !isInRow && receipts.at(-1)?.heard !== 'waiting';
  return (
    <div className="client" data-in-row={isInRow || undefined} data-testid="client">
      <svg
        viewBox={`0 0 ${width} ${bottomOf(boxes.client)}`}
        role="img"
        aria-label={[...told, ...(note ? [`${note.label} ${note.value}`] : [])].join('. ')}
      >
        <Drawing
          facts={facts}
          design={design}
          box={boxes.client}
          row={row}
          rowZoom={stageZoom}
          now={now}
          hasChooser={hasChooser}
        />
        {!isCalm && (facts.server ?? facts.lastServer) && <WireTraffic receipts={receipts} font={design.font} />}
      </svg>
      {hasChooser && <ServerChooser />}
      {design.write > 0 && <Requests />}
      {!isInRow && lines.length > 0 && <ReceiptsButton lines={lines} />}
      <LiveText text={isNews ? (lines.at(-1) ?? '') : ''} />
    </div>
  );
}

const Requests = memo(function Requests(): JSX.Element {
  const main = usePlayer(mainButton);
  return (
    <div className="client-write">
      <ActButton id="write" isMain={main === 'write'} />
      <ActButton id="read" isMain={main === 'read'} />
    </div>
  );
});

/** It lies on the receipts. */
function ReceiptsButton({ lines }: { readonly lines: readonly string[] }): JSX.Element {
  const t = useWords();
  const [anchor, setAnchor] = useState<Element | null>(null);
  return (
    <>
      <button
        type="button"
        className="client-receipts"
        aria-label={t('story.client.receipts')}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        data-testid="receipts"
        onClick={({ currentTarget }) => setAnchor(anchor === null ? currentTarget : null)}
      />
      {anchor !== null && <ReceiptList lines={lines} anchor={anchor} close={() => setAnchor(null)} />}
    </>
  );
}
