import { type JSX, use, useCallback, useState } from 'react';
import type { JoinRefusal } from '../../../engine/contract/joining';
import { readSheetView } from '../../../engine/contract/sheet-names';
import { useWords } from '../../../engine/i18n/use-words';
import { setViewOfRun } from '../../../state/page/chosen-view';
import { usePageStore } from '../../../state/page/use-page';
import { usePlayerStore } from '../../../state/player/use-player';
import { Button } from '../../controls';
import { returnsFocus } from '../../controls/return-focus';
import { useLoaded } from '../../late/use-loaded';
import { TerminalContext } from '../../panels/terminal';

interface ClientOfferProps {
  readonly sheet: string;
  readonly canAdd: boolean;
}

/** Replaces a sheet that needs a client. If none can join this cluster, it says why, and offers another cluster. */
export function ClientOffer({ sheet, canAdd }: ClientOfferProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const player = usePlayerStore();
  const [isAdding, setAdding] = useState(false);
  const [refusal, setRefusal] = useState<JoinRefusal | null>(null);
  const loader = use(TerminalContext);
  const load = useCallback(() => loader(page, player.getState().entry.protocol.id), [loader, page, player]);
  const terminal = useLoaded(refusal?.offersCluster ? load : null, refusal).data;
  // A run with clients would open Znodes.
  const keepSheet = (): void => setViewOfRun(readSheetView(`inside ${sheet}`));
  const add = async (): Promise<void> => {
    if (isAdding) return;
    keepSheet();
    setAdding(true);
    const added = await player.getState().addClient();
    setAdding(false);
    setRefusal(added.ok ? null : added);
  };
  return (
    <div ref={returnsFocus} className="inside-offer">
      {refusal && terminal ? (
        <terminal.Offer reason={refusal.reason} onStarted={keepSheet} />
      ) : (
        <>
          <p role="status">{refusal ? t(refusal.reason) : t('znodes.noClient')}</p>
          {canAdd && (
            <Button kind="primary" aria-disabled={isAdding} onClick={add}>
              {t('znodes.console.add')}
            </Button>
          )}
        </>
      )}
    </div>
  );
}
