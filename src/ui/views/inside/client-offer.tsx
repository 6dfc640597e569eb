import { type JSX, useCallback, useState } from 'react';
import type { JoinRefusal } from '../../../engine/contract/joining';
import { readSheetView } from '../../../engine/contract/sheet-names';
import { useWords } from '../../../engine/i18n/use-words';
import { setViewOfRun } from '../../../state/page/chosen-view';
import { usePlayerStore } from '../../../state/player/use-player';
import { Button } from '../../controls';
import { returnsFocus } from '../../controls/return-focus';
import { useLoaded } from '../../late/use-loaded';
import { loadTerminal } from '../../panels/load-terminal';

interface ClientOfferProps {
  readonly sheet: string;
  readonly canAdd: boolean;
}

/** Replaces a sheet that needs a client. If none can join this cluster, it says why, and offers another cluster. */
export function ClientOffer({ sheet, canAdd }: ClientOfferProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const [isAdding, setAdding] = useState(false);
  const [refusal, setRefusal] = useState<JoinRefusal | null>(null);
  const load = useCallback(() => loadTerminal(player), [player]);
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
